/**
 * The own-firm rule keeps an officer from deciding alone on something by which their own firm gains. To find such a
 * gain, a "trial" simulates the decision.
 *
 * Every aggregate has the own-firm rule, unless this table says why not. Each key is a reason, and its value names the
 * categories of streams.
 */
const exemptBecause = {
  'What changes a debt takes two people, and its own rules refuse those who act for the member.':
    'account batch dispute',
  'Each version takes two people. Its own rule also covers records that post nothing, where a trial finds no gain.':
    'recordedAction',
  'Its prices are the same for all members, and take two people. The rounds that bill them have the rule.':
    'priceList supplyAgreement',
  'It keeps rights, memberships and licences. Its own rules refuse an approver whom the decision concerns.':
    'association enterprise network person qualityMark',
  'It changes no member’s debt or record.': `
    auditPermit billingDetails cluster dismissals feedReader financialYears finding firmReport identity
    invoiceNumbers legalIdentity listChoices log messages notices partners paymentRecord platform programKeys programme
    rulePack signIn suggestions supplier`,
};

export const exemptCategories = Object.values(exemptBecause).flatMap((categories) => categories.trim().split(/\s+/));
