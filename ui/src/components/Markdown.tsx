import { Lexer, type MarkedToken, type Token } from "marked";
import type { ComponentChildren } from "preact";

const all = (tokens: Token[]) => (tokens as MarkedToken[]).map(render);

/** Builds elements instead of HTML text, so that a README cannot inject markup. */
function render(token: MarkedToken): ComponentChildren {
  switch (token.type) {
    case "heading":
      return token.depth > 1 && <h3>{all(token.tokens)}</h3>;
    case "paragraph":
      return <p>{all(token.tokens)}</p>;
    case "code":
      return <pre class="diff">{token.text}</pre>;
    case "codespan":
      return <code>{token.text}</code>;
    case "strong":
      return <strong>{all(token.tokens)}</strong>;
    case "em":
      return <em>{all(token.tokens)}</em>;
    case "link":
      return token.href.startsWith("https://") ? (
        <a href={token.href} target="_blank" rel="noreferrer">
          {all(token.tokens)}
        </a>
      ) : (
        all(token.tokens)
      );
    case "list": {
      const List = token.ordered ? "ol" : "ul";
      return (
        <List>
          {token.items.map((item) => (
            <li>{all(item.tokens)}</li>
          ))}
        </List>
      );
    }
    case "table":
      return (
        <table>
          <thead>
            <tr>
              {token.header.map((cell) => (
                <th scope="col">{all(cell.tokens)}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {token.rows.map((row) => (
              <tr>
                {row.map((cell, index) => (
                  <td data-column={token.header[index]?.text}>
                    <div>{all(cell.tokens)}</div>
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      );
    default:
      return "tokens" in token && token.tokens ? all(token.tokens) : "text" in token && token.text;
  }
}

export default ({ text }: { text: string }) => <div class="markdown column">{all(Lexer.lex(text))}</div>;
