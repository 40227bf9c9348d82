// A village without mail, whose people have turned notifications on.
import { mapAsync } from 'es-toolkit';
import { moveClock } from '../../support/harness/client';
import { SpawnedServer } from '../../support/harness/spawned-server';
import { afterTest } from '../../support/harness/story';
import { found } from '../../support/scenes/village';
import { addDevice } from './device';
import { PushService } from './push-service';

/** The clock begins on 5 January 2026 at 11:00 in the village. */
export async function foundTown(memberCount: number, settings: Record<string, string> = {}) {
  const service = await PushService.start();
  const server = await SpawnedServer.here(undefined, { ...service.settings, ...settings });
  afterTest(() => server.discard().then(() => service.stop()));
  const village = await found(server, 'village', memberCount);
  const devices = await mapAsync(village.members, ({ by }) => addDevice(server, service, by));
  /** Moves the clock to a day in January, and a time in the village. */
  const at = (day: number, time: string) =>
    moveClock(server, new Date(`2026-01-${String(day).padStart(2, '0')}T${time}+03:00`).toISOString());
  return { service, server, village, devices, at };
}
