import { isEmailAddress, oneLine } from './text';

describe('An e-mail address', () => {
  it.each(['hawi.bekele@example.org', "o'neil+seed@mail.example.org", 'aïssa@coopérative.example'])(
    'may be %s',
    (address) => expect(isEmailAddress(address)).toBe(true),
  );

  it.each([
    'hawi,bekele@example.org',
    'hawi;bekele@example.org',
    'mailto:hawi@example.org',
    'Hawi<hawi@example.org>',
    'hawi(home)@example.org',
    'hawi..bekele@example.org',
    'hawi@example.org,',
    'hawi\0@example.org',
  ])('may not be %j', (address) => expect(isEmailAddress(address)).toBe(false));
});

it('oneLine removes line breaks and control characters, and keeps zero-width non-joiners', () => {
  expect(oneLine('Abay\r\nOil\u0007\u2028Press\u202e\0')).toBe('Abay Oil Press');
  expect(oneLine('روغن\u200cکشی')).toBe('روغن\u200cکشی');
});
