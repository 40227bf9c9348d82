// Every deprecated part of the API, by its schema coordinate. A reason names the successor first, and then says how its
// answer differs. Deprecated parts keep working.

const withReason = (coordinates: readonly string[], reason: string): Record<string, string> =>
  Object.fromEntries(coordinates.map((coordinate) => [coordinate, reason]));

const countsBillsOnce = 'It counts each bill once, after disputes and write-offs.';
const countsActivity = 'It counts the members that did something, whether or not they have paid.';
const countsActions = 'It counts the joint actions in which the member did something, whether or not it has paid.';
const countsCommitments = 'It counts single commitments, and a late one is not kept.';
const countsOnTime = 'It counts a commitment as kept only if it was met in full and on time.';
const countsLikeResults = 'It takes savings, participation and kept commitments from `results`.';

// Roles such as the commission and development agents may not ask `Query.results`, so they need another successor.
const forTotalsOnly = (successors: string): string => `Roles that see only totals use ${successors}.`;
const keptInTotals = forTotalsOnly('`JointAction.results` or `Cluster.quarters`');

const savings = {
  'Enterprise.savings': `Use \`Enterprise.results\`. ${countsBillsOnce} \`Query.savings\` has the stages and bases.`,
  'JointAction.savings': `Use \`JointAction.results\`. ${countsBillsOnce} \`Query.savings\` has the stages and bases.`,
  'PeriodResults.savings':
    'Use `PeriodResults.total`, `byAction` or `byMember`. They count a bill once, even if it has several baselines.',
};

const participation = {
  'Enterprise.participation':
    'Use `Enterprise.results`. It counts what the member did, paid or not. `Query.participation` has the invitations.',
  'JointAction.participation': `Use \`JointAction.results\`. ${countsActivity} \`Query.participation\` has the invitations.`,
  'Query.participationRate': `Use \`ResultRow.participants\` in \`results\`. ${countsActivity} Short memberships count too. ${forTotalsOnly('`quarterTotals` or `Cluster.quarters`')}`,
  'PeriodResults.tookPart': `Use \`ResultRow.participants\` in \`total\`. ${countsActivity}`,
  'MonthResults.tookPart': `Use \`ResultRow.participants\` in \`byMonth\`. ${countsActivity}`,
  'PeriodResults.inactive':
    'Use `PeriodResults.byMember` and `invitations`. `actions` is 0 for a member that did nothing, whether or not it has paid.',
  'MemberParticipation.tookPart': `Use \`ResultRow.actions\` in \`Enterprise.results\`. ${countsActions}`,
  'ActionResult.members': `Use \`ActionResult.participants\`. ${countsActivity}`,
  'ClusterMonth.takingPart': `Use \`ClusterMonth.participants\`. ${countsActivity}`,
  'QuarterTotals.takingPart': `Use \`QuarterTotals.participants\`. ${countsActivity}`,
  'QuarterTotals.members': 'Use `QuarterTotals.participants`. Its `n` counts short memberships too.',
  'EnterpriseOrder.TOOK_PART': `Use \`EnterpriseOrder.ACTIONS\`. ${countsActions}`,
  'EnterpriseFilter.NOT_TAKEN_PART':
    'Use `EnterpriseFilter.IDLE`. It lists the members that never did anything, whether or not they have paid.',
};

const commitments = {
  'Participation.obligations': `Use \`ResultRow.kept\` in \`results\`. ${countsOnTime} ${keptInTotals}`,
  'Funnel.fulfilled': `Use \`ResultRow.kept\` in \`results\`. ${countsCommitments} ${keptInTotals}`,
  'MemberParticipation.obligations': `Use \`ResultRow.kept\` in \`Enterprise.results\`. ${countsOnTime}`,
  'MemberParticipation.fulfilled': `Use \`ResultRow.kept\` in \`Enterprise.results\`. ${countsCommitments}`,
  'MemberParticipation.paymentsOnTime':
    'Use `MemberRecord.byKind` in `Enterprise.record`. It counts payments by the same rules as `ResultRow.kept`.',
  'PeriodResults.kept': 'Use `ResultRow.kept` in `total`. It stands beside savings and participation there.',
  'ClusterMonth.kept': `Use \`ClusterMonth.keptOnTime\`. ${countsOnTime}`,
  ...withReason(
    ['AssociationRules', 'AssociationRulesInput', 'ChangeRulesInput'].map((type) => `${type}.paymentReference`),
    'It has no effect. `Reliability.expected` weighs a payment against the member’s own usual amount.',
  ),
};

const periods = {
  'Query.figuresByMonth': `Use \`PeriodResults.byMonth\`, and \`reliability\` with \`asOf\`. Each row has one month, in place of a running total. ${forTotalsOnly('`Cluster.months`, or `Query.savings` and `Query.participation` with `asOf`')}`,
  'PeriodResults.months': `Use \`PeriodResults.byMonth\`, which has all three figures of each month. ${countsActivity}`,
  'Query.results(start:)': 'Use `Query.results(periodStartsAt:)`. Things then count by when they happened.',
  'Query.results(end:)': 'Use `Query.results(periodEndsAt:)`. Later entries then count too, unless you give `asOf`.',
};

const tieFigures = ['density', 'enterprises', 'linked', 'members', 'withoutAgent', 'withoutFirst'];

const clusters = {
  'TargetResult.reached': `Use \`TargetResult.achieved\`. ${countsLikeResults}`,
  'TargetResult.first': `Use \`TargetResult.atStart\`. ${countsLikeResults}`,
  'ProgrammeTargetResult.reached': `Use \`ProgrammeTargetResult.achieved\`. ${countsLikeResults}`,
  ...withReason(
    tieFigures.map((field) => `Ties.${field}`),
    'Use `Cluster.network`. It has the members of the period, in place of today’s members.',
  ),
};

const books = {
  'Query.balanceSheet':
    'Use `Query.bookSummary` or `annualStatement`. They keep loans apart from payables and next year’s dues apart from receivables. Fees and a campaign’s grants count in the result.',
  'Query.incomeAndCosts': 'Use `Query.annualStatement`. It includes fees, and a campaign’s contributions and grants.',
  'Query.openItems': 'Use `Query.accountItems` with `open: true`, or with `asOf` or `openAt` for an earlier time.',
  'Query.myObligations': 'Use `Enterprise.bills`, as in `me { enterprises { bills { id } } }`.',
  'CashBookTotals.received':
    'Use `CashBookTotals.moneyIn`. It leaves out opening balances, reversals and reversed entries.',
  'CashBookTotals.paid':
    'Use `CashBookTotals.moneyOut`. It leaves out opening balances, reversals and reversed entries.',
  ...withReason(
    ['Mutation.enterIncome', 'Mutation.enterExpense'],
    'Use `Mutation.enterIncomeOrExpense`. It takes every category of the book.',
  ),
  ...withReason(
    ['PaymentInput.incomeCategory', 'PaymentInput.expenseCategory'],
    'Use `PaymentInput.account`. It takes every category of the book.',
  ),
  ...withReason(
    ['AccountItem.incomeCategory', 'AccountItem.expenseCategory'],
    'Use `AccountItem.categoryAccount`. It also names the categories that the book has added.',
  ),
  'RecordSaleCostInput.costId': 'Use `RecordSaleCostInput.corrects`. It can also change who is owed the cost.',
};

const lists = {
  'Query.allProposals': 'Use `Query.proposals` with `statuses` or `mine`. It answers with a plain list.',
  'Query.history': 'Use `Query.logEntries` with `aboutId`. It adds each event’s figures, approvers and papers.',
  'AuditAccess.review': 'Use `AuditAccess.fullReview`. It has everything that left the books, with further marks.',
  'Query.enterprises(byName:)': 'Use `Query.enterprises(orderBy:)` with NAME.',
  'Query.memberStatement(byDate:)': 'Use `Query.memberStatement(orderBy:)` with DATE.',
  'Query.memberStatement(latestFirst:)': 'Use `Query.memberStatement(descending:)`.',
  'Query.logEntries(latestFirst:)': 'Use `Query.logEntries(descending:)`.',
};

export const deprecations: Readonly<Record<string, string>> = {
  ...savings,
  ...participation,
  ...commitments,
  ...periods,
  ...clusters,
  ...books,
  ...lists,
  'SignInCode.isUsed': 'Use `SignInCode.hasSignedIn`. It also counts a code that the server sent to the person.',
};
