import { encode } from 'iconv-lite';
import { decodeAs, decodeText, encodings } from './decoded';

it.each([...'üéâäçêëöíóñ'])('A file from DOS is recognised by the letter %s alone', (letter) => {
  const text = `K${letter}se;5`;
  expect(decodeText(encode(text, 'cp850'))).toBe(text);
});

it.each(encodings)('No byte becomes an invisible control character in %s', (encoding) => {
  const bytes = Uint8Array.from(Array.from({ length: 128 }, (_, index) => [0x80 + index, 0x20]).flat());
  expect(decodeAs(bytes, encoding)).not.toMatch(/\p{Cc}/u);
});

it('Letters that the guessed encoding lacks are marked, so that the page asks for the right one', () => {
  expect(decodeText(encode('Ťuka;5', 'windows-1250'))).toBe('\uFFFDuka;5');
});
