/**
 * The leader's control loop: observe, plan, record intent, dispatch, repeat. Start reading at
 * {@code Reconciler}, then {@code LeaderLoop}.
 */
package org.personalcontainers.manager.control.reconciler;
