/** The planner: a pure function that decides which steps to run next. */
package org.personalcontainers.manager.control.planner;
