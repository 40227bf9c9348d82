import { findPushService, isPushService, knownPushServices, splitPushServices } from './services';

it.each([
  ['https://fcm.googleapis.com/fcm/send/a', 'fcm.googleapis.com'],
  ['https://FCM.googleapis.com:443/wp/a', 'fcm.googleapis.com'],
  ['https://web.push.apple.com/a', '*.push.apple.com'],
  ['https://wns2-par02p.notify.windows.com/w/?token=a', '*.notify.windows.com'],
])('The endpoint %s belongs to %s', (endpoint, service) => {
  expect(findPushService(endpoint, knownPushServices)).toBe(service);
});

it.each([
  'http://fcm.googleapis.com/a',
  'https://fcm.googleapis.com:8443/a',
  'https://fcm.googleapis.com.push.invalid/a',
  'https://fcm.googleapis.com@push.invalid/a',
  'https://user:word@fcm.googleapis.com/a',
  'https://push.invalid/fcm.googleapis.com',
  'https://push.invalid\\.push.apple.com/a',
  'https://notpush.apple.com/a',
  'https://a.fcm.googleapis.com/a',
  'https://127.0.0.1/a',
  'fcm.googleapis.com',
  '',
])('The endpoint "%s" belongs to no known service', (endpoint) => {
  expect(findPushService(endpoint, knownPushServices)).toBeUndefined();
});

test('An operator’s list is read in any case and spacing, and only a local service may do without TLS', () => {
  const entries = splitPushServices(' Push.Example.org, https://push.example.org:8443/ ,http://127.0.0.1:9000,');
  expect(entries).toEqual(['push.example.org', 'https://push.example.org:8443', 'http://127.0.0.1:9000']);
  expect(entries.every(isPushService)).toBe(true);
  expect(['*', '*.org', 'http://push.example.org', 'push.example.org/a'].filter(isPushService)).toEqual([]);
  expect([splitPushServices('none'), splitPushServices(' ')]).toEqual([[], []]);
});
