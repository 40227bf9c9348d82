import { withEncodedLogin } from './login-in-address';

const passwords = ['Xy/z+9', '123/x', 'p@ss', 'p@ss/word', 'a#b', '12#b', 'a?b', 'a?b=c', '100%', '%zz', 'a:b:c'];
const all = [...passwords, 'abcd efgh ijkl', '/+@#?%: ', 'a\\b', 'a/%41', 'ሰላም', '@', '[::1]'];

describe.each([
  ['smtp', 'mail.example.org:587', false],
  ['smtps', 'mail.example.org?name=here', false],
  ['https', 's3.example.org/papers?region=here', true],
  ['esdb', 'node1:2113?tlsCAFile=/etc/ca.pem', false],
])('In a URL of the form %s://user:password@%s', (scheme, end, hasPath) => {
  it.each(['hawi', 'hawi+jointly@example.org'])(
    'the user %s and any password are percent-encoded exactly once',
    (user) => {
      for (const password of all) {
        const encoded = `${scheme}://${encodeURIComponent(user)}:${encodeURIComponent(password)}@${end}`;
        expect(withEncodedLogin(`${scheme}://${user}:${password}@${end}`, { hasPath })).toBe(encoded);
        expect(withEncodedLogin(encoded, { hasPath })).toBe(encoded);
      }
    },
  );
});

test.each([
  'smtp://mail.example.org:587',
  'smtp://mail:25?name=a@example.org',
  'smtp://u:p@mail.example.org/?from=hawi@example.org',
  'smtps://u:p@[::1]:465?proxy=http://a:b@proxy.example.org:3128',
  'https://id:secret@s3.example.org/papers/hawi@example.org/2026',
  'esdb://u:p@a:1,b:2?tlsCAFile=/etc/a@b.pem',
])('withEncodedLogin leaves the URL %s unchanged, although an @ follows its host', (address) => {
  expect(withEncodedLogin(address, { hasPath: address.startsWith('https') })).toBe(address);
});
