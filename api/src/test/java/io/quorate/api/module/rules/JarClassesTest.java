package io.quorate.api.module.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ExtensionRegistryLite;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JarClassesTest {
    @Test
    void theClassOfAProtoFileIsGeneratedEvenWithoutASuperclass() {
        byte[] file = ClassFile.of()
                .build(
                        ClassDesc.of("ShopProto"),
                        type -> type.withMethodBody(
                                "registerAllExtensions",
                                MethodTypeDesc.of(ConstantDescs.CD_void, Library.describe(ExtensionRegistryLite.class)),
                                ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC,
                                CodeBuilder::return_));
        JarClasses classes = new JarClasses(name -> Optional.of(file).filter(_ -> "ShopProto.class".equals(name)));

        assertThat(classes.isGenerated("ShopProto")).isTrue();
    }
}
