/**
 * How every outgoing connection reaches a host that has several addresses. It knows no protocol above TCP, and depends
 * on no other package of this project.
 */
@org.jspecify.annotations.NullMarked
package io.quorate.api.net;
