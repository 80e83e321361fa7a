package org.personalcontainers.agent.health;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.PortUnreachableException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import javax.naming.Context;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;

/**
 * Probes an overlay network from the network namespace of a container. The arguments are the
 * container's address, a DNS name, and the addresses of containers on other nodes. Prints lines of
 * a key and a value: {@code mtu}, {@code dns}, and each address.
 */
public final class OverlayProbeMain {
  private static final int DISCARD_PORT = 9;
  private static final int HEADER_BYTES = 28;
  private static final int TIMEOUT_MILLIS = 700;
  private static final int ATTEMPTS = 3;

  /** The packets that reach a container. */
  enum Delivery {
    NONE,
    SMALL_ONLY,
    ALL
  }

  private OverlayProbeMain() {}

  public static void main(String[] args) throws IOException {
    int mtu = NetworkInterface.getByInetAddress(InetAddress.ofLiteral(args[0])).getMTU();
    System.out.println("mtu " + mtu);
    PortProber.inParallel(List.of(args).subList(2, args.length), address -> probe(address, mtu))
        .forEach((address, delivery) -> System.out.println(address + " " + delivery));
    System.out.println("dns " + resolve(args[1]));
  }

  private static Delivery probe(String address, int mtu) {
    if (!arrives(address, 1)) {
      return Delivery.NONE;
    }
    return arrives(address, mtu - HEADER_BYTES) ? Delivery.ALL : Delivery.SMALL_ONLY;
  }

  /** The receiver's kernel confirms a datagram for a closed port with an ICMP error. */
  private static boolean arrives(String address, int bytes) {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      try (DatagramSocket socket = new DatagramSocket()) {
        socket.connect(new InetSocketAddress(InetAddress.ofLiteral(address), DISCARD_PORT));
        socket.setSoTimeout(TIMEOUT_MILLIS);
        DatagramPacket packet = new DatagramPacket(new byte[bytes], bytes);
        socket.send(packet);
        socket.receive(packet);
        return true;
      } catch (PortUnreachableException e) {
        return true;
      } catch (SocketTimeoutException e) {
        // Sends the datagram again.
      } catch (IOException e) {
        return false;
      }
    }
    return false;
  }

  /** Returns the addresses that Docker's embedded DNS server has for the name. */
  @SuppressWarnings("BanJNDI") // The DNS provider deserializes no objects.
  private static String resolve(String name) {
    Properties settings = new Properties();
    settings.put(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
    settings.put(Context.PROVIDER_URL, "dns://127.0.0.11");
    settings.put("com.sun.jndi.dns.timeout.retries", "2");
    settings.put("com.sun.jndi.dns.timeout.initial", "700");
    List<String> addresses = new ArrayList<>();
    try {
      DirContext dns = new InitialDirContext(settings);
      Attribute records = dns.getAttributes(name, new String[] {"A"}).get("A");
      if (records != null) {
        Collections.list(records.getAll()).forEach(record -> addresses.add(record.toString()));
      }
    } catch (NamingException e) {
      // The name has no addresses.
    }
    return String.join(",", addresses);
  }
}
