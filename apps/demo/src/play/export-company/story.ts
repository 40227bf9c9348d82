import { morningOf } from '../../clock';
import type { Member, PlayScene, Scene } from '../../founding';
import { exportCompany, joiners, stools, varnish } from '../../story/exporters';
import { foundConsortium, callAndOpenMeeting, vote } from '../consortium/consortium';
import type { ExportCompany } from './company';
import { buyVarnish } from './purchase';
import { sellStools } from './sale';

/** Joiners found an export company now. It buys and sells as the clock moves on. */
export const foundExportCompany = (playScene: PlayScene): Promise<ExportCompany> =>
  playScene(joiners, 'Joiners found an export company', 3 * joiners.members.length, foundAndElect);

/** Founds the company, elects its chair and treasurer, and schedules its purchase and its sale. */
async function foundAndElect(scene: Scene): Promise<ExportCompany> {
  const { cast, clock } = scene;
  const play = await foundConsortium(scene, exportCompany);
  const [chair, treasurer] = cast.members as [Member, Member];
  const { items, endsAt } = await callAndOpenMeeting(play, 'Founding meeting', [
    { subject: 'ELECT', personId: await chair.by.person(), office: 'CHAIR' },
    { subject: 'ELECT', personId: await treasurer.by.person(), office: 'TREASURER' },
  ]);
  for (const itemId of items) await vote(play, itemId, cast.members, 'FOR');
  await clock.passTo(endsAt);
  const company = { ...play, chair, treasurer };
  clock.at(morningOf(varnish.day), () => buyVarnish(company));
  clock.at(morningOf(stools.day), () => sellStools(company));
  return company;
}
