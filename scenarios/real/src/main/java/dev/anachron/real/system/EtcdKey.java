package dev.anachron.real.system;

import dev.anachron.real.process.Sockets;
import dev.anachron.real.process.Supervisor;

import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.SslContext;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/**
 * Creates the TLS key of one run, without which etcd serves neither client nor peer (see its guide
 * "Transport security model"). A password would leave the port for peers open. The permissions of
 * the run's folder hide the key from the machine's other users.
 */
record EtcdKey(Path certificate, Path key) {
    /** The key's name, and the password that keytool demands. */
    private static final String NAME = "anachron";

    static EtcdKey create(Supervisor supervisor) throws IOException, InterruptedException {
        Path file = supervisor.folder().resolve("etcd.p12");
        List<String> keytool = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-keystore",
                file.toString()));
        keytool.addAll(List.of(("-genkeypair -keyalg EC -storetype PKCS12 -startdate -1d"
                        + " -ext bc=ca:true -ext eku=serverAuth,clientAuth -ext san=ip:"
                        + Sockets.HOST
                        + " -alias " + NAME + " -storepass " + NAME + " -dname CN=" + NAME)
                .split(" ")));
        supervisor.run(keytool);
        try {
            KeyStore store = KeyStore.getInstance(file.toFile(), NAME.toCharArray());
            return new EtcdKey(
                    pem(
                            file.resolveSibling("etcd.crt"),
                            "CERTIFICATE",
                            store.getCertificate(NAME).getEncoded()),
                    pem(
                            file.resolveSibling("etcd.key"),
                            "PRIVATE KEY",
                            store.getKey(NAME, NAME.toCharArray()).getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new IOException("the key for etcd cannot be read: " + e.getMessage(), e);
        }
    }

    private static Path pem(Path file, String label, byte[] bytes) throws IOException {
        return Files.writeString(
                file,
                "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder().encodeToString(bytes)
                        + "\n-----END " + label + "-----\n");
    }

    List<String> flags() {
        return Stream.of("--", "--peer-")
                .flatMap(side -> Stream.of(
                        side + "cert-file=" + certificate,
                        side + "key-file=" + key,
                        side + "trusted-ca-file=" + certificate,
                        side + "client-cert-auth"))
                .toList();
    }

    SslContext forClients() throws IOException {
        return GrpcSslContexts.forClient()
                .trustManager(certificate.toFile())
                .keyManager(certificate.toFile(), key.toFile())
                .build();
    }
}
