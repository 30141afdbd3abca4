module shop {
    requires io.quorate.sdk;
}
