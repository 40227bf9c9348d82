import { UnknownEvent } from '@jointly/kernel';
import { readKnown } from './fault';

it('reading an event that a newer release wrote gives 503 UNAVAILABLE, with a message that asks for an update', () => {
  expect(readKnown(new UnknownEvent('DemandRegistered', 9))).toMatchObject({
    code: 'UNAVAILABLE',
    status: 503,
    message: expect.stringMatching(/newer version .* update this server/) as string,
    extensions: { retryAfter: 5 },
  });
});

it.each([
  ['ProviderUnreachable', 'UNAVAILABLE', 503],
  ['BidsMissing', 'UNAVAILABLE', 503],
  ['UnsupportedPaper', 'UNSUPPORTED_MEDIA_TYPE', 415],
])('a client gets the error %s as %s, with its message', (name, code, status) => {
  const error = Object.assign(new Error('What to do.'), { name });
  expect(readKnown(error)).toMatchObject({ code, status, message: 'What to do.' });
});
