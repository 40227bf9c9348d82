// A person who is signed in can sign in a further device. So could anybody who borrows their phone for a minute. To
// make sure that this is noticed, `addedDevices` shows people the devices that were lately added in their name. An
// officer's devices are shown to the other officers too.
import { Type } from '@sinclair/typebox';
import { flatMapAsync, sortBy, uniq } from 'es-toolkit';
import { idSchema, instantSchema, personIdSchema } from '@jointly/domain';
import { daysAfter, described } from '@jointly/kernel';
import { defineDocument, directory } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { loadPerson } from '../../core/queries/states';

const shape = defineDocument('AddedDevice', 'A browser or an app that a person added from another of their devices.', {
  id: described(idSchema, 'Its session.'),
  personId: described(personIdSchema, 'Whoever has the device acts in their name.'),
  addedAt: described(instantSchema, 'When the code was entered.'),
  isCurrent: described(Type.Boolean(), 'Whether this request came from that device.'),
});

const daysShown = 7;
const mostForPerson = 10;

export const addedDevices = defineField('Query', 'addedDevices', {
  description:
    'The devices that were added in the last seven days and are still signed in, the newest first and ten at most for each person. People see their own, and officers those of all officers.',
  type: [shape],
  waitsFor: [directory],
  isAboutViewer: () => true,
  async answer(viewer, _args, models) {
    const { person, sessionId: ownId } = viewer;
    const personIds = uniq([person, ...(viewer.hasOfficeAnywhere ? viewer.officers : [])]);
    const devices = await flatMapAsync(personIds, async (personId) => {
      const { addedDevices = [], endedSessions = [] } = await loadPerson(personId, models);
      return addedDevices
        .filter(
          ({ sessionId, addedAt }) =>
            models.clock.now() < daysAfter(addedAt, daysShown) && !endedSessions.includes(sessionId),
        )
        .slice(-mostForPerson)
        .map(({ sessionId: id, addedAt }) => ({
          id,
          personId,
          addedAt,
          isCurrent: id === ownId,
        }));
    });
    return sortBy(devices, ['addedAt']).reverse();
  },
});
