package org.personalcontainers.core.compose.variable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.personalcontainers.core.value.InvalidValueException;

class VariableValuesTest {
  @Test
  void earlierLayerTakesPrecedence() {
    VariableValues set = VariableValues.plain(Map.of("A", "set"));
    VariableValues file = VariableValues.plain(Map.of("A", "file", "B", "file"));
    VariableValues stored =
        VariableValues.plain(Map.of("A", "stored", "B", "stored", "C", "stored"));
    assertEquals(
        VariableValues.plain(Map.of("A", "set", "B", "file", "C", "stored")),
        VariableValues.merge(set, file, stored));
  }

  @Test
  void masksSecrets() {
    VariableValue secret = new VariableValue.Secret("hunter2");
    assertEquals("hunter2", secret.reveal());
    assertFalse(secret.toString().contains("hunter2"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "1A", "A-B", "A.B", "A B", "$A", "É"})
  void rejectsInvalidVariableNames(String name) {
    assertThrows(InvalidValueException.class, () -> new VariableName(name));
  }

  @Test
  void detectsSecretsByName() {
    assertTrue(new VariableName("db_password").isLikelySecret());
    assertFalse(new VariableName("DOMAIN").isLikelySecret());
  }
}
