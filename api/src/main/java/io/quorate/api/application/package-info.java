/** How a program finds its applications, and what every client needs of one. See architecture.md, Applications. */
@org.jspecify.annotations.NullMarked
package io.quorate.api.application;
