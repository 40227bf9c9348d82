// Says whether notifications work. A push service can't be tried without a browser, so the running server is asked.
import { splitPushServices } from '@jointly/messages';
import type { Settings } from '../core/settings/settings';
import { ok, warning, type Finding } from './finding';
import type { FoundServer } from './server';

const howToTry = 'To try them, open “Your devices” on a phone, and send a test.';

export function checkPush({ pushServices, publicUrl }: Settings, server: FoundServer | undefined): Finding {
  if (splitPushServices(pushServices).length === 0) return ok('They are turned off by JOINTLY_PUSH_SERVICES.');
  const { error, lastSentAt } = server?.report?.processes.find(({ name }) => name === 'notifications') ?? {};
  if (error) return warning(`The newest one failed. ${error}`);
  if (lastSentAt) return ok(`They work. A push service took the newest one at ${lastSentAt}.`);
  if (!publicUrl?.startsWith('https:'))
    return ok('They reach only browsers on this computer. Phones need a JOINTLY_PUBLIC_URL with https.');
  return ok(`They are turned on, but none was sent since the server started. ${howToTry}`);
}
