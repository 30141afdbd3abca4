package io.quorate.node.signer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xipki.pkcs11.wrapper.PKCS11Constants;
import org.xipki.pkcs11.wrapper.PKCS11Exception;

class Pkcs11TokenTest {
    /** install.md, Exit status: a signer is not restarted after status 2. */
    @ParameterizedTest
    @CsvSource({
        "CKR_DEVICE_ERROR, 1",
        "CKR_DEVICE_REMOVED, 1",
        "CKR_TOKEN_NOT_PRESENT, 1",
        "CKR_SESSION_HANDLE_INVALID, 1",
        "CKR_GENERAL_ERROR, 1",
        "CKR_PIN_LOCKED, 2",
        "CKR_PIN_EXPIRED, 2",
        "CKR_USER_PIN_NOT_INITIALIZED, 2"
    })
    void aFailedLoginStopsRestartsOnlyIfThePinIsTheCause(String error, int status) {
        PKCS11Exception failure = new PKCS11Exception(PKCS11Constants.ckrNameToCode(error));

        assertThat(Pkcs11Token.loginFailed("quorate", failure).exitStatus()).isEqualTo(status);
    }
}
