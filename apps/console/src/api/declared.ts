import type { introspection_types } from './schema';

type Name = keyof introspection_types['Mutation']['fields'];

interface Offer {
  /**
   * `viewerActions` leaves out most commands on a part, such as one cost. These are offered to those who may send this
   * other command, if there is such a part.
   */
  readonly like?: Name;
  /** A member sends it for its own enterprise. */
  readonly isOwn?: true;
}

/** The rare commands, whose form is made from their declaration. Each has a title `command.<name>`. */
const declared = {
  agreeOnSharing: {},
  agreeToShareTransfer: { isOwn: true, like: 'leaveConsortium' },
  bridgeGrant: { like: 'recordGrant' },
  cancelFunding: {},
  cancelMaintenance: { like: 'scheduleMaintenance' },
  cancelRun: { like: 'scheduleRun' },
  changeMarkCriteria: {},
  changeTerms: {},
  completeMaintenance: {},
  completeRun: { like: 'scheduleRun' },
  correctMeterReading: { like: 'recordMeterReading' },
  correctRunCost: { like: 'scheduleRun' },
  excuseSalePromise: {},
  issueShare: { like: 'nameCustodians' },
  joinRun: { isOwn: true, like: 'requestBooking' },
  leaveRun: { isOwn: true, like: 'requestBooking' },
  nameCustodians: {},
  proposeDistribution: {},
  recordRelation: { like: 'callMeeting' },
  callGuarantee: { like: 'callMeeting' },
  recordGuaranteedDebt: { like: 'callMeeting' },
  reportDamage: {},
  requestRecurringBooking: { isOwn: true },
  scheduleMaintenance: {},
  scheduleRun: {},
  setMaintenancePlan: {},
  transferShare: { isOwn: true, like: 'requestBooking' },
  voidAssetCost: { like: 'recordAssetCost' },
  voidCampaignCost: { like: 'recordCampaignCost' },
  withdrawGrant: { like: 'recordGrant' },
  withdrawInspection: {},
} as const satisfies Partial<Record<Name, Offer>>;

export type Declared = keyof typeof declared;

export const declaredCommands = Object.keys(declared) as Declared[];

export const getOffer = (command: Declared): Offer => declared[command];

/** A joint action, with the mutations that concern it. `refusal` is why the viewer can't send one now. */
export interface WithActions {
  readonly viewerActions: readonly { readonly command: string; readonly refusal: object | null }[];
}

/** The rare commands that the viewer may send now. One that `viewerActions` lacks is judged by its `like`. */
export const declaredFor = ({ viewerActions }: WithActions): Declared[] =>
  declaredCommands.filter((name) => {
    const [action, standIn] = [name, getOffer(name).like].map((one) =>
      viewerActions.find(({ command }) => command === one),
    );
    return (action ?? standIn)?.refusal === null;
  });
