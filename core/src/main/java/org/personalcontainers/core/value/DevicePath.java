package org.personalcontainers.core.value;

import java.util.regex.Pattern;

/** The path of a character device, or of a directory of them, such as /dev/dri. */
public record DevicePath(String value) implements StringValue<DevicePath> {
  private static final int MAX_LENGTH = 300;
  private static final Pattern VALID = Pattern.compile("/dev(/\\w[\\w#+.:=@,-]*)+");
  private static final Pattern PERIPHERAL =
      Pattern.compile(
          "/dev/(serial/by-id/.+|dri/[^/]+|net/tun|fuse|snd/pcm.+|dvb/.+"
              + "|(tty(USB|ACM|AMA)|video|gpiochip|i2c-|spidev|hidraw|apex_)[0-9.]+)");

  public DevicePath {
    if (!isValid(value)) {
      throw new InvalidValueException(
          "invalid device path " + InvalidValueException.quoted(value),
          "use a path below /dev; to list the devices, run: pcctl node show NODE");
    }
  }

  public static boolean isValid(String value) {
    return value.length() <= MAX_LENGTH && VALID.matcher(value).matches();
  }

  /** Returns whether this is the device, or a directory above it. */
  public boolean contains(DevicePath device) {
    return equals(device) || device.value.startsWith(value + "/");
  }

  /** Returns whether apps commonly use such a device. Lists for users omit the others. */
  public boolean isCommon() {
    return PERIPHERAL.matcher(value).matches();
  }

  @Override
  public String toString() {
    return value;
  }
}
