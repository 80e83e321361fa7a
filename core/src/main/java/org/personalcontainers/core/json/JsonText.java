package org.personalcontainers.core.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.io.CharacterEscapes;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import com.fasterxml.jackson.core.util.Separators;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** Converts between JSON text and {@link JsonValue} with jackson-core. */
public final class JsonText {
  /** Keeps no keys or buffers between calls. {@link JsonLimits} bounds the length of tokens. */
  private static final JsonFactory FACTORY =
      new JsonFactoryBuilder()
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .recyclerPool(JsonRecyclerPools.nonRecyclingPool())
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNameLength(Integer.MAX_VALUE)
                  .maxNumberLength(Integer.MAX_VALUE)
                  .build())
          .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
          .build();

  private static final Escapes COMPACT_ESCAPES = new Escapes(false);
  private static final Escapes TERMINAL_ESCAPES = new Escapes(true);

  private JsonText() {}

  /** Parses a stored document, for example to migrate it. */
  public static JsonValue parse(byte[] utf8) {
    return parse(utf8, JsonLimits.CLUSTER);
  }

  /** Parses exactly one value in UTF-8. Rejects duplicate keys and input over the limits. */
  static JsonValue parse(byte[] utf8, JsonLimits limits) {
    if (utf8.length > limits.bytes()) {
      throw new DecodeException(
          "$", "input of " + utf8.length + " bytes exceeds the limit of " + limits.bytes());
    }
    CharBuffer text = decodeUtf8(utf8);
    try (JsonParser parser = FACTORY.createParser(text.array(), 0, text.limit())) {
      return new TreeReader(parser, limits).readDocument();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Given bytes, Jackson would also accept UTF-16, a byte order mark and overlong sequences. */
  private static CharBuffer decodeUtf8(byte[] utf8) {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(utf8));
    } catch (CharacterCodingException e) {
      throw new DecodeException("$", "not UTF-8");
    }
  }

  /** Returns JSON without whitespace. Hashes depend on the exact text. */
  public static String compact(JsonValue json) {
    return print(json, false);
  }

  /** Returns indented JSON with a final newline, which is safe to print to a terminal. */
  public static String pretty(JsonValue json) {
    return print(json, true) + "\n";
  }

  private static String print(JsonValue json, boolean pretty) {
    StringWriter text = new StringWriter();
    try (JsonGenerator generator = FACTORY.createGenerator(text)) {
      generator.setCharacterEscapes(pretty ? TERMINAL_ESCAPES : COMPACT_ESCAPES);
      if (pretty) {
        generator.setPrettyPrinter(prettyPrinter());
      }
      write(json, generator);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return escapeUnpairedSurrogates(text.toString());
  }

  private static DefaultPrettyPrinter prettyPrinter() {
    DefaultIndenter indenter = new DefaultIndenter("  ", "\n");
    return new DefaultPrettyPrinter(
            Separators.createDefaultInstance()
                .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
                .withObjectEmptySeparator("")
                .withArrayEmptySeparator(""))
        .withObjectIndenter(indenter)
        .withArrayIndenter(indenter);
  }

  private static void write(JsonValue json, JsonGenerator generator) throws IOException {
    switch (json) {
      case JsonValue.Text(String text) -> generator.writeString(text);
      case JsonValue.Int(long number) -> generator.writeNumber(number);
      case JsonValue.Decimal(String number) -> generator.writeNumber(number);
      case JsonValue.Bool(boolean bool) -> generator.writeBoolean(bool);
      case JsonValue.Null _ -> generator.writeNull();
      case JsonValue.Items(var items) -> {
        generator.writeStartArray();
        for (JsonValue item : items) {
          write(item, generator);
        }
        generator.writeEndArray();
      }
      case JsonValue.Fields(var fields) -> {
        generator.writeStartObject();
        for (Map.Entry<String, JsonValue> field : fields.entrySet()) {
          generator.writeFieldName(requireValidKey(field.getKey()));
          write(field.getValue(), generator);
        }
        generator.writeEndObject();
      }
    }
  }

  /** Jackson rejects such a key, so a stored document that contains it could not be read again. */
  private static String requireValidKey(String key) {
    String escaped = escapeUnpairedSurrogates(key);
    if (!escaped.equals(key)) {
      throw new IllegalArgumentException(
          "key \"" + RecordCodec.truncate(escaped) + "\" is not valid Unicode");
    }
    return key;
  }

  /** An unpaired surrogate cannot be encoded in UTF-8, and Jackson passes it through. */
  private static String escapeUnpairedSurrogates(String json) {
    StringBuilder escaped = new StringBuilder();
    int copied = 0;
    for (int i = 0; i < json.length(); i += Character.charCount(json.codePointAt(i))) {
      if (Character.isSurrogate(json.charAt(i)) && Character.isBmpCodePoint(json.codePointAt(i))) {
        escaped.append(json, copied, i).append(unicodeEscape(json.charAt(i)));
        copied = i + 1;
      }
    }
    return copied == 0 ? json : escaped.append(json, copied, json.length()).toString();
  }

  private static String unicodeEscape(int character) {
    return "\\u%04x".formatted(character);
  }

  /** Uses the short escapes only for newline and tab, and also escapes DEL. */
  private static final class Escapes extends CharacterEscapes {
    private final int[] ascii = standardAsciiEscapesForJSON();
    private final boolean escapesC1Controls;

    Escapes(boolean escapesC1Controls) {
      this.escapesC1Controls = escapesC1Controls;
      for (int character : new int[] {'\b', '\f', '\r', 0x7f}) {
        ascii[character] = ESCAPE_STANDARD;
      }
    }

    @Override
    public int[] getEscapeCodesForAscii() {
      return ascii;
    }

    @Override
    public @Nullable SerializableString getEscapeSequence(int character) {
      return escapesC1Controls && Character.isISOControl(character)
          ? new SerializedString(unicodeEscape(character))
          : null;
    }
  }

  /** Builds a tree from Jackson's tokens, within the limits. */
  private static final class TreeReader {
    private final JsonParser parser;
    private final JsonLimits limits;
    private int values;

    TreeReader(JsonParser parser, JsonLimits limits) {
      this.parser = parser;
      this.limits = limits;
    }

    /** Does not pass on Jackson's messages, because they quote input that may be a secret. */
    JsonValue readDocument() {
      try {
        if (parser.nextToken() == null) {
          throw error(parser.currentLocation(), "unexpected end of input");
        }
        JsonValue json = readValue();
        if (parser.nextToken() != null) {
          throw error(parser.currentTokenLocation(), "unexpected trailing content");
        }
        return json;
      } catch (JsonEOFException e) {
        throw error(parser.currentLocation(), "unexpected end of input");
      } catch (IOException e) {
        throw error(parser.currentLocation(), "invalid JSON syntax");
      }
    }

    private JsonValue readValue() throws IOException {
      if (++values > limits.values()) {
        throw error(parser.currentTokenLocation(), "more than " + limits.values() + " values");
      }
      if (parser.getParsingContext().getNestingDepth() > limits.depth()) {
        throw error(parser.currentTokenLocation(), "nested deeper than " + limits.depth());
      }
      return switch (parser.currentToken()) {
        case START_OBJECT -> readFields();
        case START_ARRAY -> readItems();
        case VALUE_STRING -> new JsonValue.Text(parser.getText());
        case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> readNumber();
        case VALUE_TRUE, VALUE_FALSE -> new JsonValue.Bool(parser.getBooleanValue());
        case VALUE_NULL -> new JsonValue.Null();
        default -> throw error(parser.currentTokenLocation(), "expected a value");
      };
    }

    private JsonValue readFields() throws IOException {
      SequencedMap<String, JsonValue> fields = new LinkedHashMap<>();
      while (parser.nextToken() != JsonToken.END_OBJECT) {
        String key = parser.currentName();
        if (fields.containsKey(key)) {
          throw error(parser.currentTokenLocation(), "duplicate key");
        }
        parser.nextToken();
        fields.put(key, readValue());
      }
      return new JsonValue.Fields(fields);
    }

    private JsonValue readItems() throws IOException {
      List<JsonValue> items = new ArrayList<>();
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        items.add(readValue());
      }
      return new JsonValue.Items(items);
    }

    /** Keeps a number that is not a long as text, because converting it could change its value. */
    private JsonValue readNumber() throws IOException {
      boolean isLong =
          parser.currentToken() == JsonToken.VALUE_NUMBER_INT
              && parser.getNumberType() != JsonParser.NumberType.BIG_INTEGER;
      return isLong
          ? new JsonValue.Int(parser.getLongValue())
          : new JsonValue.Decimal(parser.getText());
    }

    private static DecodeException error(JsonLocation location, String message) {
      return new DecodeException("character " + (location.getCharOffset() + 1), message);
    }
  }
}
