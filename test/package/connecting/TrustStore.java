import java.io.ByteArrayInputStream;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.Scanner;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/**
 * Reads lines with a port and a PEM trust store in base64, and prints whether Java trusts the server
 * at that port. "PKIX" and "https" are the defaults of Kafka's ssl.trustmanager.algorithm and
 * ssl.endpoint.identification.algorithm.
 */
public class TrustStore {
  public static void main(String[] args) throws Exception {
    System.out.println("ready");
    for (var input = new Scanner(System.in); input.hasNext(); ) {
      System.out.println(connect(input.nextInt(), Base64.getDecoder().decode(input.next())));
    }
  }

  static String connect(int port, byte[] pem) throws Exception {
    var store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    var parser = CertificateFactory.getInstance("X.509");
    for (var certificate : parser.generateCertificates(new ByteArrayInputStream(pem))) {
      store.setCertificateEntry("entry" + store.size(), certificate);
    }
    var trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    var context = SSLContext.getInstance("TLSv1.3");
    context.init(null, trust.getTrustManagers(), null);
    try (var socket = (SSLSocket) context.getSocketFactory().createSocket("localhost", port)) {
      var parameters = socket.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("https");
      socket.setSSLParameters(parameters);
      socket.startHandshake();
      return "connected";
    } catch (SSLHandshakeException error) {
      return "rejected: " + error.getMessage();
    }
  }
}
