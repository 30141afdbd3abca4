/** The distribution, its launcher and the build context of the image. */
@org.jspecify.annotations.NullMarked
package io.quorate.system.packaging;
