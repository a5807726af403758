// Random numbers of Node.js from the seed of the run. Its own come from OpenSSL, which mixes in the
// number of the process, so clock.c cannot repeat them.
'use strict';
const crypto = require('crypto');
const fs = require('fs');

// Workers and child processes load this file, too, and must not draw the same numbers.
function claimStream() {
  for (let stream = 0; ; stream++) {
    try {
      fs.mkdirSync(`${process.env.ANACHRON_STREAMS}.${stream}`);
      return stream;
    } catch (error) {
      if (error.code !== 'EEXIST') throw error;
    }
  }
}

const key = crypto.createHash('sha256').update(`${process.env.ANACHRON_SEED} ${claimStream()}`).digest();
const cipher = crypto.createCipheriv('aes-256-ctr', key, Buffer.alloc(16));
const bytes = count => cipher.update(Buffer.alloc(count));
const fraction = () => Number(bytes(8).readBigUInt64BE() >> 11n) / 2 ** 53;

function fill(target, offset = 0, size) {
  const unit = target.BYTES_PER_ELEMENT || 1;
  const all = Buffer.from(target.buffer || target, target.byteOffset, target.byteLength);
  bytes(size === undefined ? all.length : size * unit).copy(all, offset * unit);
  return target;
}

function uuid() {
  const id = bytes(16);
  id[6] = (id[6] & 0x0f) | 0x40;
  id[8] = (id[8] & 0x3f) | 0x80;
  return id.toString('hex').replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

const integer = (min, max) => (max === undefined ? integer(0, min) : min + Math.floor(fraction() * (max - min)));

// The original still runs, so that it refuses wrong arguments as usual.
function replace(owner, name, draw, original = owner && owner[name]) {
  if (!original) return; // an older Node.js
  owner[name] = (...args) => {
    const callback = typeof args[args.length - 1] === 'function' ? args.pop() : null;
    original.apply(owner, args);
    return callback ? process.nextTick(callback, null, draw(...args)) : draw(...args);
  };
}

Math.random = fraction;
replace(crypto, 'randomBytes', bytes);
replace(crypto, 'randomFill', fill, crypto.randomFillSync);
replace(crypto, 'randomFillSync', fill);
replace(crypto, 'randomInt', integer);
replace(crypto, 'randomUUID', uuid);
replace(crypto.webcrypto, 'randomUUID', uuid);
replace(crypto.webcrypto, 'getRandomValues', target => fill(target));
