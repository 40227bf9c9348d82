import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { AddressRefused, type Channel } from '../channel';
import { chooseSmsApiUrl, createSmsChannel, type SmsProvider, type SmsSettings } from './providers';

type Reply = readonly [status: number, body?: unknown] | 'hang up';

let replies: Reply[] = [];
let requests: { line: string; headers: IncomingHttpHeaders; form: Record<string, string> }[] = [];

const standIn = createServer((request, response) => {
  void text(request).then((body) => {
    const { method, url, headers } = request;
    requests.push({ line: `${method} ${url}`, headers, form: Object.fromEntries(new URLSearchParams(body)) });
    const reply = replies.shift() ?? 'hang up';
    if (reply === 'hang up') request.socket.destroy();
    else response.writeHead(reply[0], { 'retry-after': '0.01', location: '/elsewhere' }).end(JSON.stringify(reply[1]));
  });
});
beforeAll(() => once(standIn.listen(0, '127.0.0.1'), 'listening'));
afterAll(() => once(standIn.close(), 'close'));

/** A channel to the stand-in, which gives these replies. */
function channel(provider: SmsProvider, given: Reply[], settings: SmsSettings = {}): Channel {
  [replies, requests] = [given, []];
  const smsUrl = `http://127.0.0.1:${(standIn.address() as AddressInfo).port}`;
  return createSmsChannel(provider, { smsAccount: 'AC1', smsSecret: 'sesame', smsFrom: 'Mill', smsUrl, ...settings });
}

const to = '+251911000001';
const short = 'ዘር & oil = 5+5%';
const letter = { type: 'tasks.waiting', language: 'en', subject: '', text: 'long', short, parts: {} };

const outcomeOf = (send: Channel): Promise<string> =>
  send(to, 'message_1', letter).then(
    ({ doubt }) => (doubt ? 'not sent again' : 'sent'),
    (error: Error) => (error instanceof AddressRefused ? 'refused for good' : `tried again: ${error.message}`),
  );

const queued: Reply = [201, { sid: 'SM1', status: 'queued' }];
const twilioError = (code: number): Reply => [400, { code, message: `No to ${to} with sesame`, status: 400 }];
const recipient = (statusCode: number): Reply => [
  201,
  { SMSMessageData: { Recipients: [{ statusCode, status: 'So' }] } },
];

test('Each SMS provider is called at its official API address by default', () => {
  expect([
    chooseSmsApiUrl('twilio', {}),
    chooseSmsApiUrl('africastalking', {}),
    chooseSmsApiUrl('africastalking', { smsAccount: 'sandbox' }),
  ]).toEqual(['https://api.twilio.com', 'https://api.africastalking.com', 'https://api.sandbox.africastalking.com']);
});

test.each([
  [{}, { From: 'Mill' }, 'AC1:sesame'],
  [{ smsFrom: `MG${'0'.repeat(32)}`, smsSecret: 'SK1:key' }, { MessagingServiceSid: `MG${'0'.repeat(32)}` }, 'SK1:key'],
])('An SMS through Twilio with the settings %j is posted with the sender %j', async (settings, sender, login) => {
  expect(await outcomeOf(channel('twilio', [queued], settings))).toBe('sent');
  expect(
    requests.map(({ line, form, headers }) => [line, form, headers.authorization, headers['content-type']]),
  ).toEqual([
    [
      'POST /2010-04-01/Accounts/AC1/Messages.json',
      { To: to, Body: short, ...sender },
      `Basic ${btoa(login)}`,
      'application/x-www-form-urlencoded',
    ],
  ]);
});

const lostWith = (words: string, isAboutRecipient: boolean) => ({
  loss: { reason: expect.stringContaining(words) as string, isAboutRecipient },
});

test.each([
  ['sent', null, undefined],
  ['delivered', null, {}],
  ['undelivered', 30003, lostWith('30003', true)],
  ['undelivered', 30007, lostWith('30007', false)],
  ['failed', null, lostWith('no error code', false)],
])('Twilio’s later status %s with the error %s is read as a report', async (status, code, report) => {
  const send = channel('twilio', [queued, [200, { status, error_code: code }]]);
  const { reportId } = await send(to, 'message_1', letter);
  expect(await send.fetchReport!(reportId!)).toEqual(report);
  expect(requests[1]!.line).toBe('GET /2010-04-01/Accounts/AC1/Messages/SM1.json');
});

test('An SMS through Africa’s Talking is posted as a form, with the API key in a header', async () => {
  expect(await outcomeOf(channel('africastalking', [recipient(101)], { smsAccount: 'mill' }))).toBe('sent');
  expect(requests).toMatchObject([
    {
      line: 'POST /version1/messaging',
      headers: { apikey: 'sesame', accept: 'application/json' },
      form: { username: 'mill', to, message: short, from: 'Mill' },
    },
  ]);
});

test.each<[SmsProvider, Reply, RegExp]>([
  ['twilio', twilioError(21211), /^refused for good/],
  ['twilio', twilioError(21610), /^refused for good/],
  ['twilio', [201, { sid: 'SM1', status: 'failed', error_code: 21614 }], /^refused for good/],
  ['twilio', twilioError(21408), /^tried again.*No to … with ….*Geo permissions/],
  ['twilio', twilioError(21606), /^tried again.*JOINTLY_SMS_FROM/],
  ['africastalking', recipient(100), /^sent/],
  ['africastalking', recipient(102), /^sent/],
  ['africastalking', recipient(403), /^refused for good/],
  ['africastalking', recipient(406), /^refused for good/],
  ['africastalking', recipient(405), /^tried again.*Top up/],
  ['africastalking', recipient(409), /^tried again.*transactional/],
  [
    'africastalking',
    [201, { SMSMessageData: { Message: 'InvalidSenderId', Recipients: [] } }],
    /^tried again.*SenderId/,
  ],
])('If the SMS provider %s answers %j, the outcome of sending matches %s', async (provider, reply, outcome) => {
  expect(await outcomeOf(channel(provider, [reply]))).toMatch(outcome);
});

describe.each<[SmsProvider, Reply]>([
  ['twilio', queued],
  ['africastalking', recipient(101)],
])('With the SMS provider %s', (provider, success) => {
  test.each<[Reply[], RegExp]>([
    [['hang up'], /^not sent again/],
    [[[201, null]], /^not sent again/],
    [[[401]], /^tried again.*JOINTLY_SMS_SECRET/],
    [[[500]], /^tried again.*out of service/],
    [[[502]], /^tried again.*out of service/],
    [[[503]], /^tried again.*out of service/],
    [[[504]], /^tried again.*out of service/],
    [[[307]], /^tried again/],
    [[[429], success], /^sent/],
    [[[429], [429], [429]], /^tried again.*too many requests/],
  ])('the HTTP replies %j give a message an outcome that matches %s', async (given, outcome) => {
    expect(await outcomeOf(channel(provider, [...given]))).toMatch(outcome);
    expect(requests).toHaveLength(given.length);
  });

  test('a message that may have gone out is not sent a second time', async () => {
    const taken = [[503] as const, success, success];
    const doubtful = ['hang up' as const, success];
    for (const given of [taken, doubtful]) {
      const send = channel(provider, [...given]);
      const outcomes = [await outcomeOf(send), await outcomeOf(send), await outcomeOf(send)];
      expect([outcomes.at(-1), replies]).toEqual([given === taken ? 'sent' : 'not sent again', [success]]);
    }
  });

  test('a message is tried again if the connection could not be opened', async () => {
    const closed = createServer();
    await once(closed.listen(0, '127.0.0.1'), 'listening');
    const smsUrl = `http://127.0.0.1:${(closed.address() as AddressInfo).port}`;
    await once(closed.close(), 'close');
    expect(await outcomeOf(channel(provider, [], { smsUrl }))).toMatch(/^tried again.*ECONNREFUSED/);
  });
});

test.each<[SmsProvider, unknown, string, string | undefined]>([
  ['twilio', { status: 'active', type: 'Full' }, '/2010-04-01/Accounts/AC1.json', undefined],
  ['twilio', { status: 'active', type: 'Trial' }, '/2010-04-01/Accounts/AC1.json', 'This'],
  ['africastalking', { UserData: { balance: 'KES 5.00' } }, '/version1/user?username=AC1', undefined],
  ['africastalking', { UserData: { balance: 'KES -0.20' } }, '/version1/user?username=AC1', 'Top'],
])(
  'Checking the SMS provider %s sends only one GET request, which reads the account %j',
  async (provider, account, path, firstWord) => {
    const { warning } = await channel(provider, [[200, account]]).check();
    expect([requests.map(({ line }) => line), warning?.split(' ')[0]]).toEqual([[`GET ${path}`], firstWord]);
  },
);
