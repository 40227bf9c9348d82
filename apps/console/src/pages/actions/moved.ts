/**
 * Says where an old link of the form `/actions/<id>/<command>` leads. Each command maps to the part of the joint
 * action's page that has its form: the path after `/<folder>/<id>`, or `''` for the page itself.
 */
export const movedForms: Readonly<Record<string, string>> = {
  // Bulk purchases
  changeTerms: 'terms',
  withdrawInspection: '',

  // Machines
  cancelMaintenance: 'upkeep',
  cancelRun: 'runs',
  completeMaintenance: 'upkeep',
  completeRun: 'runs',
  correctMeterReading: 'upkeep',
  correctRunCost: 'runs',
  issueShare: 'funding',
  joinRun: 'runs',
  leaveRun: 'runs',
  nameCustodians: 'settings',
  reportDamage: 'upkeep',
  requestRecurringBooking: '',
  scheduleMaintenance: 'upkeep',
  scheduleRun: 'runs',
  setMaintenancePlan: 'upkeep',
  transferShare: 'funding',
  voidAssetCost: 'finances',

  // Campaigns, fundings and sharing out
  agreeOnSharing: 'funding',
  bridgeGrant: '',
  cancelFunding: '',
  proposeDistribution: 'funding',
  voidCampaignCost: '',
  withdrawGrant: '',

  // Joint sales, consortia and quality marks
  agreeToShareTransfer: '',
  callGuarantee: '',
  changeMarkCriteria: '',
  excuseSalePromise: '',
  recordGuaranteedDebt: '',
  recordRelation: '',
};
