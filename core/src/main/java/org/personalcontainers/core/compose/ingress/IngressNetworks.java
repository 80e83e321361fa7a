package org.personalcontainers.core.compose.ingress;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.personalcontainers.core.compose.DesiredStack;
import org.personalcontainers.core.compose.StackCatalogue;
import org.personalcontainers.core.value.NetworkName;
import org.personalcontainers.core.value.StackName;
import org.personalcontainers.core.value.Subnet;

/**
 * The networks between the ingress and the stacks. Docker cannot add a network to a running task,
 * so the ingress is attached to a numbered pool in advance, and each isolated stack gets one of
 * them.
 */
public final class IngressNetworks {
  /** The network that the ingress shares with every stack that names it. */
  public static final String SHARED = "proxy_traefik";

  /** In a compose file, this name refers to the stack's own network from the pool. */
  public static final String ISOLATED = "proxy_isolated";

  /** The network on which the ingress reaches a service. */
  public static final String LABEL = "traefik.swarm.network";

  /** It has no underscore, so it cannot be the name of a stack's own network. */
  public static final String POOL_PREFIX = "proxy-isolated-";

  public static final int DEFAULT_POOL_SIZE = 24;
  public static final int MAX_POOL_SIZE = 128;
  private static final int GROWTH = 8;

  /** Docker's own choice, from 10.0.1.0/24 upwards, would cover the addresses of many LANs. */
  private static final Subnet RANGE = Subnet.parse("172.20.128.0/17");

  private static final Pattern NAME = Pattern.compile(POOL_PREFIX + "([1-9][0-9]{0,2})");

  private IngressNetworks() {}

  public static NetworkName name(int number) {
    return new NetworkName(POOL_PREFIX + number);
  }

  /** Returns empty for a network outside the pool. */
  public static Optional<Integer> number(String network) {
    return Optional.of(NAME.matcher(network))
        .filter(Matcher::matches)
        .map(it -> Integer.valueOf(it.group(1)))
        .filter(it -> it <= MAX_POOL_SIZE);
  }

  public static Subnet preferredSubnet(int number) {
    return RANGE.subrange(24, number - 1);
  }

  /** Returns the numbers of the networks that must exist before the stack is deployed. */
  public static List<Integer> usedBy(StackName stack, DesiredStack desired) {
    int last = desired instanceof DesiredStack.Running run ? run.ingressNetwork().orElse(0) : 0;
    return IntStream.rangeClosed(
            StackCatalogue.INGRESS_STACKS.contains(stack) ? 1 : Math.max(1, last), last)
        .boxed()
        .toList();
  }

  /** Returns the highest number that a running stack other than the ingress uses, or 0. */
  public static int highestInUse(Map<StackName, DesiredStack> stacks) {
    return stacks.entrySet().stream()
        .filter(stack -> !StackCatalogue.INGRESS_STACKS.contains(stack.getKey()))
        .flatMap(stack -> usedBy(stack.getKey(), stack.getValue()).stream())
        .max(Integer::compare)
        .orElse(0);
  }

  /** Returns how many networks the next deployment of the ingress attaches. */
  public static int poolSize(int configured, Map<StackName, DesiredStack> stacks) {
    int needed = highestInUse(stacks);
    return needed <= configured ? configured : Math.ceilDiv(needed, GROWTH) * GROWTH;
  }

  public static Optional<StackName> runningIngress(Map<StackName, DesiredStack> stacks) {
    return StackCatalogue.INGRESS_STACKS.stream()
        .filter(name -> stacks.get(name) instanceof DesiredStack.Running)
        .findFirst();
  }

  /** Returns how many networks the ingress has, or empty if none is running. */
  public static Optional<Integer> attached(Map<StackName, DesiredStack> stacks) {
    return runningIngress(stacks)
        .map(name -> usedBy(name, Objects.requireNonNull(stacks.get(name))).size());
  }
}
