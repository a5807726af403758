/**
 * @fileoverview What the page's scripts find there and do not define: their data, which
 * dev.anachron.player.Film and dev.anachron.run.Embedded write, D3, and what the compiler's own
 * list of browser interfaces lacks.
 * @externs
 */

/** @typedef {{fromNanos: number, toNanos: number, firstEvent: number, events: number}} */
var FilmWindow;

/** @typedef {{name: string, client: boolean, shard: string, region: string}} */
var FilmParty;

/**
 * @typedef {{at: !Float64Array, kind: !Array<number>, party: !Array<number>, text: !Array<number>,
 *   link: !Array<number>, stops: !Array<number>}}
 */
var FilmEvents;

/**
 * @typedef {{number: !Array<number>, type: !Array<number>, text: !Array<number>,
 *   from: !Array<number>, to: !Array<number>, sent: !Float64Array, arrived: !Float64Array,
 *   ended: !Float64Array, fate: !Array<number>, why: !Array<number>, answer: !Array<number>,
 *   operation: !Array<number>}}
 */
var FilmMessages;

/**
 * @typedef {{id: !Array<number>, client: !Array<number>, invoked: !Float64Array,
 *   returned: !Float64Array, outcome: !Array<number>, failure: !Array<number>,
 *   call: !Array<number>, brief: !Array<number>, argument: !Array<number>, many: !Array<number>,
 *   result: !Array<number>, key: !Array<number>, servedBy: !Array<number>, kind: !Array<number>,
 *   mark: !Array<number>, stale: !Array<number>}}
 */
var FilmOperations;

/**
 * @typedef {{atNanos: number, untilNanos: number, what: string, type: string, splits: boolean,
 *   parties: !Array<number>, bit: boolean, number: number}}
 */
var FilmFault;

/**
 * @typedef {{party: number, fromNanos: number, toNanos: number, outvotedNanos: number,
 *   era: string}}
 */
var FilmReign;

/** @typedef {{lock: string, party: number, token: number, fromNanos: number, toNanos: number}} */
var FilmTenure;

/** @typedef {{atNanos: number, operation: number, text: string, parties: !Array<string>}} */
var FilmSentence;

/** @typedef {{atNanos: number, kind: string, text: string, leader: string}} */
var FilmMoment;

/** @typedef {{atNanos: number, party: number, level: string, text: string}} */
var FilmLogged;

/**
 * @typedef {{party: number, name: string, meaning: {kind: string, label: string},
 *   at: !Array<number>, value: !Array<number>}}
 */
var FilmSteps;

/**
 * @typedef {{party: number, object: string, hint: boolean, at: !Array<number>,
 *   version: !Array<number>, value: !Array<number>}}
 */
var FilmHolding;

/**
 * @typedef {{party: number, name: string, byWallClock: boolean, backing: boolean,
 *   at: !Array<number>, until: !Array<number>, ends: !Array<number>}}
 */
var FilmLease;

/**
 * @typedef {{party: number, at: !Array<number>, monotonic: !Array<number>,
 *   monotonicPpb: !Array<number>, wall: !Array<number>, wallPpb: !Array<number>,
 *   uncertainty: !Array<number>}}
 */
var FilmClock;

/** @typedef {{fault: number, from: !Array<number>, to: !Array<number>, cut: !Array<number>}} */
var FilmGrip;

/**
 * @typedef {{party: number, at: !Array<number>, name: !Array<number>, setMicros: !Array<number>,
 *   lengthMicros: !Array<number>}}
 */
var FilmTimeouts;

/**
 * @typedef {{states: !Array<!FilmSteps>, logs: !Array<{party: number, at: !Array<number>,
 *   slot: !Array<number>, term: !Array<number>, entry: !Array<number>}>, marks: !Array<!FilmSteps>,
 *   holdings: !Array<!FilmHolding>, entries: {text: !Array<number>, id: !Array<number>,
 *   brief: !Array<number>}, versions: {text: !Array<number>, times: !Array<number>,
 *   position: !Array<number>, epoch: !Array<number>, count: !Array<number>},
 *   leases: !Array<!FilmLease>, clocks: !Array<!FilmClock>, grips: !Array<!FilmGrip>,
 *   timeouts: !Array<!FilmTimeouts>}}
 */
var FilmInterior;

/**
 * One variant's run: dev.anachron.player.Film, its columns summed up.
 *
 * @constructor
 */
function FilmData() {}
/** @type {string} */
FilmData.prototype.variant;
/** @type {string} */
FilmData.prototype.anchor;
/** @type {number} */
FilmData.prototype.endNanos;
/** @type {!Array<!FilmWindow>} */
FilmData.prototype.windows;
/** @type {!Array<!FilmParty>} */
FilmData.prototype.parties;
/** @type {!Array<string>} */
FilmData.prototype.words;
/** @type {!Array<string>} */
FilmData.prototype.kinds;
/** @type {!FilmEvents} */
FilmData.prototype.events;
/** @type {!FilmMessages} */
FilmData.prototype.messages;
/** @type {!FilmOperations} */
FilmData.prototype.operations;
/** @type {!Array<!FilmFault>} */
FilmData.prototype.faults;
/** @type {!Array<!FilmReign>} */
FilmData.prototype.reigns;
/** @type {!Array<!FilmTenure>} */
FilmData.prototype.tenures;
/** @type {!Array<!FilmSentence>} */
FilmData.prototype.story;
/** @type {!Array<!FilmMoment>} */
FilmData.prototype.moments;
/** @type {!Array<!FilmLogged>} */
FilmData.prototype.log;
/** @type {{scenario: string, command: string, sets: !Array<string>, changes: !Array<string>}} */
FilmData.prototype.again;
/** @type {!FilmInterior} */
FilmData.prototype.interior;
/** @type {!Array<{text: number, brief: number}>} */
FilmData.prototype.briefs;

/**
 * @typedef {{path: string, label: string, unit: string, value: string, values: !Array<string>,
 *   scale: boolean}}
 */
var Knob;

/**
 * What a page holds so that it can run its scenario.
 *
 * @typedef {{name: string, file: string, version: string, seed: string, sets: !Array<string>,
 *   variants: !Array<string>, yaml: string, written: (string|undefined), knobs: !Array<!Knob>,
 *   editing: boolean, exercises: (!Array<!Exercise>|undefined),
 *   questions: (!Array<!ExamQuestion>|undefined), challenge: (!Challenge|undefined),
 *   idle: (!IdleClusters|undefined)}}
 */
var PageRequest;

/**
 * @typedef {{task: string, hint: string, change: !Array<string>, text: string,
 *   settings: !Array<{path: string, values: string, meaning: string}>}}
 */
var Exercise;

/**
 * A question with its answer, which the lesson's page may prove.
 *
 * @typedef {{ask: string, answer: string, proven: boolean}}
 */
var ExamQuestion;

/**
 * How a reader's scenario does as a solution; outside are changes that the exercise does not allow.
 *
 * @typedef {{solved: boolean, seed: string, outside: !Array<string>,
 *   goals: !Array<{met: boolean, result: string, meaning: string}>}}
 */
var Attempt;

/**
 * The failures that a run can have, with the names of those that its card shows, and of those to
 * count.
 *
 * @typedef {{undisturbed: boolean, asked: !Array<string>, shown: !Array<string>,
 *   all: !Object<string, {promise: string, noun: string, clause: string, state: string}>}}
 */
var RunFailures;

/**
 * Where an address leads. Names are empty, the moment is null and the step is -1 if it has none.
 *
 * @typedef {{anchor: string, nanos: ?number, step: number, part: string, isEdited: boolean}}
 */
var LinkedPlace;

/**
 * @typedef {{start: string, plans: !Array<!Plan>, borrowed: !Array<!TakenAction>, atNanos: number}}
 */
var TakenStart;

/**
 * A variant in result.json, as far as the page reads it.
 *
 * @typedef {{name: string, mark: {about: string, brief: string, otherHarm: boolean,
 *   failures: !RunFailures}}}
 */
var ResultVariant;

/** @typedef {{kind: string, film: ?, id: number}} */
var Chosen;

/**
 * The colours of the style sheet by their names, of which these are written with a dot.
 *
 * @record
 */
function Colours() {}
/** @type {string} */
Colours.prototype.paper;
/** @type {string} */
Colours.prototype.card;
/** @type {string} */
Colours.prototype.ink;
/** @type {string} */
Colours.prototype.soft;
/** @type {string} */
Colours.prototype.line;
/** @type {string} */
Colours.prototype.read;
/** @type {string} */
Colours.prototype.write;
/** @type {string} */
Colours.prototype.wrong;
/** @type {string} */
Colours.prototype.missed;
/** @type {string} */
Colours.prototype.unsure;
/** @type {string} */
Colours.prototype.now;
/** @type {string} */
Colours.prototype.fault;

/**
 * The numbers of the kinds of events.
 *
 * @record
 */
function EventKinds() {}
/** @type {number} */
EventKinds.prototype.sent;
/** @type {number} */
EventKinds.prototype.delivered;
/** @type {number} */
EventKinds.prototype.dropped;
/** @type {number} */
EventKinds.prototype.invoked;
/** @type {number} */
EventKinds.prototype.completed;
/** @type {number} */
EventKinds.prototype.process;

/**
 * What the templates write into attributes that begin with `data-`.
 *
 * @record
 */
function Written() {}
/** @type {string} */
Written.prototype.op;
/** @type {string} */
Written.prototype.instead;

/**
 * The functions of D3 7.9 that are used; what they take and return is not checked.
 *
 * @record
 */
function D3() {}
D3.prototype.select;
D3.prototype.scaleLinear;
D3.prototype.axisBottom;
D3.prototype.zoom;
D3.prototype.zoomIdentity;
D3.prototype.attr;
D3.prototype.range;
D3.prototype.invert;
D3.prototype.ticks;
D3.prototype.tickValues;
D3.prototype.tickFormat;
D3.prototype.tickSizeOuter;
D3.prototype.clickDistance;
D3.prototype.scaleExtent;
D3.prototype.rescaleX;

/** @type {!D3} */
var d3;

/** @return {!ReadableStream} */
Blob.prototype.stream = function () {};

/**
 * What may be changed in a scenario for one call.
 *
 * @record
 */
function Changes() {}
/**
 * Values by their paths in the YAML, or `path=value` each, as `--set` takes them.
 * @type {!Object<string, string>|!Array<string>|undefined}
 */
Changes.prototype.set;
/**
 * The seed to use instead of the scenario's own.
 * @type {number|string|undefined}
 */
Changes.prototype.seed;
/**
 * The only variant to run.
 * @type {string|undefined}
 */
Changes.prototype.variant;
/**
 * The variants to run; all by default.
 * @type {!Array<string>|undefined}
 */
Changes.prototype.variants;
/**
 * What commands call the scenario, when that is not the name in its text.
 * @type {string|undefined}
 */
Changes.prototype.name;
/**
 * The version that results name, when that is not the page's.
 * @type {string|undefined}
 */
Changes.prototype.version;
/**
 * Whether `page` runs in the second worker, at the same time as another one.
 * @type {boolean|undefined}
 */
Changes.prototype.beside;
/**
 * Ends the call when it is not wanted any more.
 * @type {!AbortSignal|undefined}
 */
Changes.prototype.signal;

/**
 * A problem of a scenario; line and column count from 1, and are 0 for a value of `set`.
 * A notice does not prevent a run, and its message includes the place.
 *
 * @typedef {{line: number, column: number, message: string, notice: (boolean|undefined)}}
 */
var Problem;


/** @return {!HTMLTableSectionElement} */
HTMLTableElement.prototype.createTBody = function () {};

/** @return {!DOMPoint} */
DOMPoint.prototype.matrixTransform = function (matrix) {};

/**
 * @typedef {{file: string, anchor: string, page: string, title: string, written: boolean,
 *   text: string}}
 */
var ManualSection;

/** @type {!Array<!ManualSection>} The index that dev.anachron.teach.manual.Manual writes. */
var MANUAL_SECTIONS;

// What the scripts of the cluster's picture hand to each other.

/** @typedef {{x: number, y: number}} */
var Point;

/** @typedef {{x: number, y: number, width: number, height: number}} */
var Box;

/** @typedef {!Array<!Point>} */
var Route;

/**
 * A place on a route, with its distance from the beginning and the index of the next point.
 *
 * @typedef {{x: number, y: number, angle: number, along: number, next: number}}
 */
var Spot;

/**
 * A column of a log is empty if its slot comes after the log's last slot.
 *
 * @typedef {{slot: number, last: number, term: number, committed: boolean}}
 */
var LogCell;

/** @typedef {{name: string, leftNanos: number, share: number}} */
var Timeout;

/**
 * @typedef {{party: number, name: string, client: boolean, look: string, role: string, era: string,
 *   value: string, objects: !Array<string>, keys: number, badges: !Array<{kind: string,
 *   text: string}>, wrong: boolean, log: !Array<!LogCell>, timeout: ?Timeout,
 *   notes: !Array<string>}}
 */
var PartyState;

/**
 * A message at the playhead; it is told if it belongs to the story's step.
 *
 * @typedef {{row: number, from: number, to: number, name: string, share: number, phase: string,
 *   told: boolean, wrong: boolean}}
 */
var Flight;

/** @typedef {{nodes: !Array<number>, clients: !Array<number>}} */
var Side;

/**
 * A size of cards, with the least gap between them and the most nodes that it is meant for.
 *
 * @typedef {{name: string, width: number, height: number, apart: number, clientWidth: number,
 *   clientHeight: number, most: number}}
 */
var CardSize;

/**
 * @typedef {{nodes: !Array<number>, clients: !Array<number>, sides: !Array<!Side>,
 *   groups: !Array<string>, width: number, height: number}}
 */
var LayoutRequest;

/**
 * @typedef {{width: number, height: number, size: !CardSize, sides: !Array<!Side>,
 *   cards: !Map<number, !Box>, walls: !Array<!Box>, frames: !Array<{name: string, box: !Box,
 *   title: !Box}>}}
 */
var ClusterLayout;

/** @typedef {{from: number, to: number, condition: string, route: !Route}} */
var ClusterLink;

/** @typedef {{link: !ClusterLink, box: !Box, angle: number}} */
var CutMark;

/** @typedef {{flight: !Flight, spot: !Spot, way: !Route, label: ?Box}} */
var MessageMark;

/** @typedef {{party: number, text: string, box: !Box}} */
var CardTag;

/**
 * @typedef {{links: !Array<!ClusterLink>, cuts: !Array<!CutMark>, tags: !Array<!CardTag>,
 *   messages: !Array<!MessageMark>}}
 */
var ClusterTraffic;

/**
 * An element as it shall be; its content is a text or further sketches.
 *
 * @typedef {{tag: string, key: string, attributes: !Object<string, ?>,
 *   content: (string|!Array<?>)}}
 */
var Sketch;

// A run that was taken over; dev.anachron.browser.TakeOverAnswers writes the answers.

/** @typedef {{summary: string, change: string, atNanos: number}} */
var TakenAction;

/**
 * A reader's changes; each setting is `path=value`.
 *
 * @typedef {{settings: !Array<string>, actions: !Array<!TakenAction>}}
 */
var Plan;

/**
 * @typedef {{path: string, value: string, values: !Array<string>, meaning: string, main: boolean}}
 */
var SettingChoice;

/** @typedef {{yaml: string, hash: string, settings: !Array<!SettingChoice>, film: ?}} */
var TakenRun;

/**
 * @typedef {{kind: string, party: string, message: number, ends: boolean, label: string,
 *   node: string, summary: string, change: string}}
 */
var Offer;

/** @typedef {{state: string, sentence: string}} */
var ChallengeResult;

/**
 * @typedef {{atNanos: number, actionNanos: number, actionAt: string, failed: (boolean|undefined),
 *   promises: !Array<{name: string, noun: string, status: string, meaning: string, reason: string,
 *     story: !Array<{atNanos: number, text: string}>}>, offers: !Array<!Offer>,
 *   links: !Array<{from: string, to: !Array<string>}>, result: (!ChallengeResult|undefined)}}
 */
var TakenMoment;

/**
 * @typedef {{name: string, title: string, task: string, hint: string, fromNanos: number,
 *   atMost: number, kinds: !Array<string>, text: string, words: !Object<string, string>,
 *   counterattacks: !Array<{settings: !Array<string>, actions: !Array<!TakenAction>,
 *   untilNanos: number}>}}
 */
var Challenge;

/** @typedef {{yaml: string, protocols: !Array<{name: string, summary: string}>}} */
var IdleClusters;

/**
 * What a lesson leaves in the picture, with the quorums by operation and the labels of versions.
 *
 * @typedef {{draws: !Array<string>, messages: !Object<string, string>,
 *   quorums: (!Object<number, !Array<string>>|undefined),
 *   versions: (!Object<string, string>|undefined)}}
 */
var PlainPicture;

/**
 * @typedef {{film: number, from: number, to: number, say: string, term: (string|undefined),
 *   context: (string|undefined), ask: (string|undefined), choices: (!Array<string>|undefined),
 *   answer: (string|undefined), chart: (number|undefined), plain: (!PlainPicture|undefined),
 *   points: (!Array<number>|undefined), ladder: (!Array<string>|undefined)}}
 */
var LessonStep;

/**
 * @typedef {{title: string, steps: !Array<!LessonStep>, summary: string, links: !Array<!Element>,
 *   moved: function(?), leave: ?function()}}
 */
var LessonPlan;

/**
 * What a browser keeps of a lesson. By question, round has the latest round's choice (null if the
 * answer was shown without one), and first whether the reader had chosen the right answer when it
 * was first shown.
 *
 * @typedef {{step: number, finished: boolean, round: !Object<string, ?string>,
 *   first: !Object<string, boolean>}}
 */
var StoredLesson;

/** @typedef {{yaml: string, sets: !Array<string>}} */
var Work;

// The compiler knows these only as members of window.
var addEventListener, getSelection, innerHeight, localStorage, matchMedia, scrollBy, scrollTo, scrollY;
