// The people as whom a visitor can try the demonstration.
import type { Instant } from '@jointly/kernel';
import type { Actor } from './actor';
import { requireMember, type Cast, type Member, type OilCast } from './founding';
import type { Consortia } from './play/consortium/story';
import type { SharedEquipment } from './play/equipment/story';
import type { ExportCompany } from './play/export-company/company';
import type { Mark } from './play/mark';
import type { Split } from './play/started-by-members';
import type { Story } from './play/story';
import type { Weavers } from './play/weavers';
import { auditor as auditorPlan } from './story/habits';
import { offices, type Office } from './story/plan';
import { committedUnderway } from './story/purchases';
import { agencyOfficer } from './story/weavers';

/** The result of playing all stories: the server, the people, and the ids of what they created. */
export interface Played {
  readonly url: string;
  /** The server's data directory. */
  readonly directory: string;
  /** The officers and members of the oil pressers' association. */
  readonly cast: OilCast;
  /** The oil presser whose delegate leads a network. */
  readonly leader: Member;
  /** The auditor of the oil pressers. */
  readonly auditor: Actor;
  readonly consortia: Consortia;
  readonly exporters: ExportCompany;
  readonly weavers: Weavers;
  readonly equipment: SharedEquipment;
  /** The sale of the cocoa families. */
  readonly saleId: string;
  /** The campaign of the garment makers. */
  readonly campaignId: string;
  readonly mark: Mark;
  /** The ids of the oil pressers' purchases. */
  readonly story: Story;
  /** The receipt that an oil presser has split. */
  readonly split: Split;
  /** An oil presser's open suggestion. */
  readonly suggestionId: string;
  readonly operatorToken: string;
  /** The time of the controlled clock at the end of the story. */
  readonly now: Instant;
}

export interface Guest {
  /** A description such as "treasurer". It is also the key of the person's sign-in link in the output of `--json`. */
  readonly role: string;
  /** The person's name, followed by the name of their enterprise or association. */
  readonly who: string;
  /** Sends requests as this person. */
  readonly by: Actor;
}

export const member = (role: string, { delegate, name, by }: Member): Guest => ({
  role,
  who: `${delegate}, ${name}`,
  by,
});

export const officer = ({ plan, by }: Cast, office: Office, role: string = office): Guest => ({
  role,
  who: `${plan.officers[office]}, ${plan.association.name}`,
  by: by[office],
});

export function listGuests({
  cast: oilPressers,
  consortia,
  equipment,
  leader,
  auditor,
  weavers,
}: Played): readonly Guest[] {
  const garmentMakers = equipment.cuttingTable.cast;
  const cocoaFamilies = equipment.nursery.cast;
  const shoemakers = consortia.guarantees.cast;
  return [
    member('member who has not committed yet', findUndecidedMember(oilPressers)),
    ...(Object.keys(offices) as Office[]).map((office) => officer(oilPressers, office)),
    { role: 'auditor', who: auditorPlan.name, by: auditor },
    member('member who committed', requireMember(oilPressers, 0)),
    member('leader of a network', leader),
    member('member who shares a machine', requireMember(garmentMakers, 0)),
    officer(garmentMakers, 'treasurer', 'treasurer of members who share a machine'),
    member('member who sells cocoa', requireMember(cocoaFamilies, 0)),
    member('chair of a company', requireMember(consortia.company.cast, 0)),
    member('member who orders from a price list', requireMember(shoemakers, 0)),
    officer(shoemakers, 'coordinator', 'coordinator of order rounds'),
    officer(shoemakers, 'treasurer', 'treasurer of order rounds'),
    officer(weavers.cast, 'agent', 'development agent'),
    { role: 'development agency', who: agencyOfficer, by: weavers.agency },
  ];
}

/** The people of each association, the oil pressers first. */
export const listCasts = ({ cast, equipment, consortia, exporters, weavers }: Played): Cast[] => [
  cast,
  ...Object.values(equipment).map((sharing) => sharing.cast),
  ...Object.values(consortia).map((consortium) => consortium.cast),
  exporters.cast,
  weavers.cast,
];

/**
 * Returns the first member who may still commit to the current purchase of seed. `committedUnderway` is the number of
 * members who have committed, and they are the first ones in the list.
 */
export const findUndecidedMember = (cast: OilCast): Member => requireMember(cast, committedUnderway);
