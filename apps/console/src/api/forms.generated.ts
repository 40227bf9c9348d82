// Written by `npm run generated`, from the API's schema and the declared forms. See apps/console/write-forms.mjs.
import type { InputField } from './input-field';

type Fields = readonly InputField[];

const MoneyInput: Fields = [
  { name: 'amount', type: 'Decimal', isRequired: true },
  { name: 'currency', type: 'String', isRequired: true },
];
const Office = ['BOARD', 'CHAIR', 'MANAGER', 'TREASURER'];
const StatutesRuleName = ['BOARD_SEATS', 'EXIT_NOTICE_DAYS', 'EXIT_PAID_DAYS', 'FEWEST_MEMBERS', 'GUARANTEES_UP_TO', 'LARGEST_HOLDING', 'LEAST_CAPITAL', 'MAJORITY', 'MOST_MEMBERS', 'NOTICE_DAYS', 'OFFICERS_UP_TO', 'OUTSIDERS_HOLDING', 'PROXIES', 'QUORUM', 'RESERVED_SURPLUS', 'RESERVES_UP_TO', 'SECOND_QUORUM', 'SHARE_PRICE', 'VOTES_BY_SHARES'];
const DecisionSubject = ['ADMIT', 'APPROVE_ACCOUNTS', 'APPROVE_COSTS', 'APPROVE_EXCESS', 'AWARD', 'BORROW', 'BUDGET', 'CALL_CAPITAL', 'CHANGE_STATUTES', 'DISMISS', 'DISSOLVE', 'ELECT', 'EXCLUDE', 'GUARANTEE', 'INVEST', 'PAY_OUT', 'RESOLUTION', 'SPEND', 'TRANSFER'];
const StatutesRuleInput: Fields = [
  { name: 'clause', type: 'String', isRequired: true },
  { name: 'rule', type: 'StatutesRuleName', isRequired: true, codes: StatutesRuleName },
  { name: 'subject', type: 'DecisionSubject', codes: DecisionSubject },
  { name: 'value', type: 'String', isRequired: true },
];
const MotionInput: Fields = [
  { name: 'actionId', type: 'ID' },
  { name: 'amount', type: 'MoneyInput', fields: MoneyInput },
  { name: 'assetId', type: 'ID' },
  { name: 'closesAt', type: 'DateTime' },
  { name: 'dueAt', type: 'DateTime' },
  { name: 'endsAt', type: 'DateTime' },
  { name: 'enterpriseId', type: 'ID' },
  { name: 'office', type: 'Office', codes: Office },
  { name: 'part', type: 'String' },
  { name: 'payee', type: 'String' },
  { name: 'personId', type: 'ID' },
  { name: 'purchaseId', type: 'ID' },
  { name: 'purpose', type: 'String' },
  { name: 'rules', type: 'StatutesRuleInput', isList: true, fields: StatutesRuleInput },
  { name: 'subject', type: 'DecisionSubject', isRequired: true, codes: DecisionSubject },
  { name: 'supplierId', type: 'ID' },
  { name: 'text', type: 'String' },
];
const EvidenceInput: Fields = [
  { name: 'sha256', type: 'String', isRequired: true },
  { name: 'uri', type: 'String', isRequired: true },
];
const GrantReturn = ['ALIKE', 'FIRST', 'NEVER'];
const ClusterActivityInput: Fields = [
  { name: 'actionIds', type: 'ID', isList: true, defaultValue: '[]' },
  { name: 'dueAt', type: 'DateTime' },
  { name: 'name', type: 'String', isRequired: true },
  { name: 'responsible', type: 'String' },
];
const ReportingInterval = ['HALF_YEAR', 'MONTH', 'QUARTER', 'YEAR'];
const ClusterIndicator = ['DIAGNOSTICS', 'EQUAL_PAY', 'EXPORTS', 'JOBS', 'JOBS_OF_WOMEN', 'JOBS_OF_YOUNG', 'JOINT_ACTIONS', 'JOINT_VENTURES', 'KEPT', 'NO_CHILD_LABOUR', 'PEOPLE_TRAINED', 'PLANS', 'RECYCLING', 'SAFETY', 'SAFE_CHEMICALS', 'SALES', 'SAVED', 'SAVING_ENERGY', 'SAVING_WATER', 'SOCIAL_INSURANCE', 'TAKING_PART', 'TRADED', 'TRAINED', 'WRITTEN_CONTRACTS'];
const ResultLevel = ['ACTIVITY', 'IMPACT', 'INPUT', 'OUTCOME', 'OUTPUT'];
const ClusterTargetInput: Fields = [
  { name: 'every', type: 'ReportingInterval', codes: ReportingInterval },
  { name: 'forWhom', type: 'String' },
  { name: 'indicator', type: 'ClusterIndicator', codes: ClusterIndicator },
  { name: 'isLowerBetter', type: 'Boolean' },
  { name: 'level', type: 'ResultLevel', isRequired: true, codes: ResultLevel },
  { name: 'name', type: 'String', isRequired: true },
  { name: 'reporterId', type: 'ID' },
  { name: 'value', type: 'Decimal', isRequired: true },
];
const ProgrammeTargetInput: Fields = [
  { name: 'indicator', type: 'ClusterIndicator', codes: ClusterIndicator },
  { name: 'name', type: 'String', isRequired: true },
  { name: 'value', type: 'Decimal', isRequired: true },
];
const ReserveRuleInput: Fields = [
  { name: 'reserve', type: 'ID' },
  { name: 'share', type: 'Decimal', isRequired: true, isShare: true },
  { name: 'upTo', type: 'MoneyInput', fields: MoneyInput },
];
const SharingMethod = ['EQUAL', 'KEPT', 'SHARES', 'USE'];
const LoginInput: Fields = [
  { name: 'issuer', type: 'String' },
  { name: 'subject', type: 'String', isRequired: true },
];
const MandateScope = ['BOOK', 'COMMIT', 'PLEDGE', 'VOTE'];
const CostKind = ['DUTY', 'FEE', 'FREIGHT', 'GOODS', 'INSURANCE', 'OTHER'];
const OfferChargeInput: Fields = [
  { name: 'amount', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
  { name: 'kind', type: 'CostKind', isRequired: true, codes: CostKind },
];
const ItemInput: Fields = [
  { name: 'name', type: 'String', isRequired: true },
  { name: 'specification', type: 'String' },
  { name: 'unit', type: 'String', isRequired: true },
  { name: 'unitDecimals', type: 'Int', isRequired: true },
];
const QuantityInput: Fields = [
  { name: 'unit', type: 'String', isRequired: true },
  { name: 'value', type: 'Decimal', isRequired: true },
];
const UnitPriceInput: Fields = [
  { name: 'amount', type: 'Decimal', isRequired: true },
  { name: 'currency', type: 'String', isRequired: true },
];
const PaymentTime = ['BEFORE_LOADING', 'IN_30_DAYS', 'IN_60_DAYS', 'ON_DELIVERY'];
const PrepaymentTermsInput: Fields = [
  { name: 'dueAt', type: 'DateTime', isRequired: true },
  { name: 'share', type: 'Decimal', isRequired: true, isShare: true },
  { name: 'waivedForGoodRecord', type: 'Boolean' },
];
const TierInput: Fields = [
  { name: 'from', type: 'Decimal', isRequired: true },
  { name: 'unitPrice', type: 'UnitPriceInput', isRequired: true, fields: UnitPriceInput },
];
const VoteChoice = ['ABSTAIN', 'AGAINST', 'FOR'];
const ApprovalRule = ['NONE', 'REQUIRED'];
const Weekday = ['FR', 'MO', 'SA', 'SU', 'TH', 'TU', 'WE'];
const OpeningInput: Fields = [
  { name: 'end', type: 'LocalTime', isRequired: true },
  { name: 'start', type: 'LocalTime', isRequired: true },
  { name: 'weekday', type: 'Weekday', isRequired: true, codes: Weekday },
];
const CalendarPeriod = ['DAY', 'MONTH', 'WEEK'];
const QuotaInput: Fields = [
  { name: 'minutes', type: 'Int', isRequired: true },
  { name: 'period', type: 'CalendarPeriod', isRequired: true, codes: CalendarPeriod },
];
const AccessRulesInput: Fields = [
  { name: 'approval', type: 'ApprovalRule', isRequired: true, codes: ApprovalRule },
  { name: 'approvalHours', type: 'Int', isRequired: true },
  { name: 'associationFee', type: 'Decimal', isShare: true },
  { name: 'canBeKeptOvernight', type: 'Boolean' },
  { name: 'cutOffHours', type: 'Int', isRequired: true },
  { name: 'holdMinutes', type: 'Int', isRequired: true },
  { name: 'horizonDays', type: 'Int', isRequired: true },
  { name: 'isBilledAsBooked', type: 'Boolean' },
  { name: 'isInvoicedMonthly', type: 'Boolean' },
  { name: 'lateReleaseOutcome', type: 'Decimal', isRequired: true, isShare: true },
  { name: 'maximumMinutes', type: 'Int', isRequired: true },
  { name: 'minimumMinutes', type: 'Int', isRequired: true },
  { name: 'noShowMinutes', type: 'Int', isRequired: true },
  { name: 'nonMembers', type: 'Boolean', isRequired: true },
  { name: 'openingHours', type: 'OpeningInput', isRequired: true, isList: true, fields: OpeningInput },
  { name: 'pauseMinutes', type: 'Int' },
  { name: 'pieces', type: 'Int' },
  { name: 'quota', type: 'QuotaInput', fields: QuotaInput },
  { name: 'returnGraceHours', type: 'Int', isRequired: true },
  { name: 'reviewDays', type: 'Int', isRequired: true },
];
const ClusterStage = ['PERFORMING', 'PRE_CLUSTER', 'UNDERPERFORMING'];
const Contact = ['EMAIL', 'PHONE'];
const Disclosure = ['BANDED', 'OPEN'];
const NetworkNames = ['AGENTS_TOO', 'BOOKKEEPERS'];
const AllocationMethod = ['EQUAL', 'PROPORTIONAL', 'UNIFORM_PRICE'];
const AllocationTermsInput: Fields = [
  { name: 'DUTY', type: 'AllocationMethod', isRequired: true, codes: AllocationMethod },
  { name: 'FEE', type: 'AllocationMethod', isRequired: true, codes: AllocationMethod },
  { name: 'FREIGHT', type: 'AllocationMethod', isRequired: true, codes: AllocationMethod },
  { name: 'GOODS', type: 'AllocationMethod', isRequired: true, codes: AllocationMethod },
  { name: 'INSURANCE', type: 'AllocationMethod', isRequired: true, codes: AllocationMethod },
  { name: 'OTHER', type: 'AllocationMethod', isRequired: true, codes: AllocationMethod },
];
const BuyerOfRecord = ['ASSOCIATION_AS_AGENT', 'ASSOCIATION_AS_PRINCIPAL'];
const ShortageRule = ['PRO_RATA'];
const SurplusRule = ['TO_ASSOCIATION'];
const TermsInput: Fields = [
  { name: 'allocation', type: 'AllocationTermsInput', isRequired: true, fields: AllocationTermsInput },
  { name: 'buyerOfRecord', type: 'BuyerOfRecord', isRequired: true, codes: BuyerOfRecord },
  { name: 'commitmentsCloseAt', type: 'DateTime', isRequired: true },
  { name: 'confirmationDays', type: 'Int', defaultValue: '14' },
  { name: 'deliveryTolerance', type: 'Decimal', isRequired: true, isShare: true },
  { name: 'demandClosesAt', type: 'DateTime', isRequired: true },
  { name: 'freightTaxRate', type: 'Decimal', isShare: true },
  { name: 'minimumMembers', type: 'Int', isRequired: true },
  { name: 'minimumQuantity', type: 'QuantityInput', isRequired: true, fields: QuantityInput },
  { name: 'packSize', type: 'Decimal' },
  { name: 'prepayment', type: 'PrepaymentTermsInput', fields: PrepaymentTermsInput },
  { name: 'shortageRule', type: 'ShortageRule', isRequired: true, codes: ShortageRule },
  { name: 'surplusRule', type: 'SurplusRule', defaultValue: 'TO_ASSOCIATION', codes: SurplusRule },
  { name: 'taxRate', type: 'Decimal', isShare: true },
];
const SetUpAcquisitionInput: Fields = [
  { name: 'acquiredAt', type: 'DateTime', isRequired: true },
  { name: 'donated', type: 'MoneyInput', fields: MoneyInput },
  { name: 'dueAt', type: 'DateTime' },
  { name: 'granted', type: 'MoneyInput', fields: MoneyInput },
  { name: 'isAlreadyOwned', type: 'Boolean' },
  { name: 'lifeYears', type: 'Int', isRequired: true },
  { name: 'price', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
  { name: 'salvage', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
  { name: 'supplierId', type: 'ID' },
];
const HireUnit = ['BOOKING', 'HOUR', 'METER'];
const SetUpHireRateInput: Fields = [
  { name: 'includedTaxRate', type: 'Decimal', isShare: true },
  { name: 'per', type: 'HireUnit', isRequired: true, codes: HireUnit },
  { name: 'quotedAt', type: 'DateTime', isRequired: true },
  { name: 'rate', type: 'UnitPriceInput', isRequired: true, fields: UnitPriceInput },
  { name: 'source', type: 'String' },
];
const TariffBasis = ['BOOKING', 'HOUR', 'METER'];
const SetUpTariffInput: Fields = [
  { name: 'basis', type: 'TariffBasis', isRequired: true, codes: TariffBasis },
  { name: 'lateReleaseFee', type: 'MoneyInput', fields: MoneyInput },
  { name: 'member', type: 'UnitPriceInput', isRequired: true, fields: UnitPriceInput },
  { name: 'minimumCharge', type: 'MoneyInput', fields: MoneyInput },
  { name: 'noShowFee', type: 'MoneyInput', fields: MoneyInput },
  { name: 'nonMember', type: 'UnitPriceInput', isRequired: true, fields: UnitPriceInput },
  { name: 'taxRate', type: 'Decimal', isShare: true },
];
const HandOutEntryInput: Fields = [
  { name: 'article', type: 'String', isRequired: true },
  { name: 'enterpriseId', type: 'ID', isRequired: true },
  { name: 'isEmpties', type: 'Boolean' },
  { name: 'quantity', type: 'Decimal', isRequired: true },
];
const AssetKind = ['EQUIPMENT', 'FACILITY', 'SPECIALIST'];
const OwnerKind = ['ASSOCIATION', 'CONSORTIUM', 'ENTERPRISE', 'INSTITUTION', 'SHAREHOLDERS'];
const OwnerInput: Fields = [
  { name: 'enterpriseId', type: 'ID' },
  { name: 'kind', type: 'OwnerKind', isRequired: true, codes: OwnerKind },
  { name: 'name', type: 'String' },
];
const ShareCapitalInput: Fields = [
  { name: 'capPercent', type: 'Int', isRequired: true },
  { name: 'shares', type: 'Int', isRequired: true },
];
const BasketLineInput: Fields = [
  { name: 'article', type: 'String', isRequired: true },
  { name: 'most', type: 'Decimal' },
  { name: 'quantity', type: 'Decimal', isRequired: true },
];
const BatchLineKind = ['BANK', 'CAPITAL', 'CASH', 'DUES', 'JOINING_FEE', 'LOAN', 'MOBILE', 'PAYABLE', 'RECEIVABLE', 'TAX'];
const CorrectedAmountInput: Fields = [
  { name: 'kind', type: 'BatchLineKind', isRequired: true, codes: BatchLineKind },
  { name: 'right', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
  { name: 'wrong', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
];
const Stakeholder = ['AUTHORITIES', 'DONORS', 'EDUCATION', 'ENTERPRISES', 'FINANCE', 'SERVICES'];
const Sex = ['FEMALE', 'MALE'];
const RunSharing = ['EQUAL', 'PROPORTIONAL'];
const PromisedGradeInput: Fields = [
  { name: 'grade', type: 'String', isRequired: true },
  { name: 'leastPrice', type: 'UnitPriceInput', fields: UnitPriceInput },
  { name: 'quantity', type: 'QuantityInput', isRequired: true, fields: QuantityInput },
];
const AdvanceSource = ['BUYER', 'LENDER', 'RESERVE'];
const CountedWeight = ['FIRST', 'SECOND'];
const CorrectedGradeInput: Fields = [
  { name: 'formerName', type: 'String' },
  { name: 'name', type: 'String', isRequired: true },
];
const OverpaidAdvance = ['KEPT', 'OWED'];
const RejectBearer = ['DELIVERERS', 'GRADE'];
const TrainingGuestInput: Fields = [
  { name: 'name', type: 'String', isRequired: true },
  { name: 'sex', type: 'Sex', codes: Sex },
  { name: 'yearOfBirth', type: 'String' },
];
const KeyScope = ['GOVERNANCE', 'JOINT_ACTIONS', 'MEMBERS', 'MONEY', 'NAMES'];
const ExchangeRateInput: Fields = [
  { name: 'publishedAt', type: 'DateTime' },
  { name: 'rate', type: 'Decimal', isRequired: true },
  { name: 'source', type: 'String', isRequired: true },
];
const GradeResultInput: Fields = [
  { name: 'accepted', type: 'QuantityInput', isRequired: true, fields: QuantityInput },
  { name: 'deduction', type: 'MoneyInput', fields: MoneyInput },
  { name: 'exchange', type: 'ExchangeRateInput', fields: ExchangeRateInput },
  { name: 'grade', type: 'String', isRequired: true },
];
const BuyerResultInput: Fields = [
  { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
  { name: 'lots', type: 'GradeResultInput', isRequired: true, isList: true, fields: GradeResultInput },
];
const Verdict = ['AGAINST', 'FOR', 'WITHDRAW'];
const DecisionInput: Fields = [
  { name: 'buyerResult', type: 'BuyerResultInput', fields: BuyerResultInput },
  { name: 'login', type: 'LoginInput', fields: LoginInput },
  { name: 'number', type: 'String' },
  { name: 'proposalId', type: 'ID', isRequired: true },
  { name: 'reason', type: 'String' },
  { name: 'verdict', type: 'Verdict', isRequired: true, codes: Verdict },
];
const BaselineBasis = ['BENCHMARK', 'BUDGET', 'LAST_PAID', 'STANDALONE', 'WEIGHTED_AVG'];
const MemberPriceInput: Fields = [
  { name: 'enterpriseId', type: 'ID', isRequired: true },
  { name: 'unitPrice', type: 'UnitPriceInput', isRequired: true, fields: UnitPriceInput },
];
const HireBasis = ['HIRE_RATE', 'OWN_OWNERSHIP'];
const OwnershipCostInput: Fields = [
  { name: 'annualUnits', type: 'Decimal', isRequired: true },
  { name: 'capitalRate', type: 'Decimal', isRequired: true, isShare: true },
  { name: 'fixedPerYear', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
  { name: 'lifeYears', type: 'Int', isRequired: true },
  { name: 'price', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
  { name: 'salvage', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
  { name: 'variablePerUnit', type: 'UnitPriceInput', isRequired: true, fields: UnitPriceInput },
];
const DeclineReason = ['COORDINATION', 'COST', 'CULTURE', 'ENFORCEMENT', 'OTHER', 'TRUST'];
const ForeignCurrencyInput: Fields = [
  { name: 'currency', type: 'String', isRequired: true },
  { name: 'publishedAt', type: 'DateTime' },
  { name: 'rate', type: 'Decimal', isRequired: true },
  { name: 'source', type: 'String', isRequired: true },
];
const FinalCampaignCostInput: Fields = [
  { name: 'amount', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
  { name: 'dueAt', type: 'DateTime' },
  { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
  { name: 'line', type: 'String', isRequired: true },
  { name: 'supplierId', type: 'ID' },
  { name: 'taxRate', type: 'Decimal', isShare: true },
];
const MoneyPlace = ['BANK', 'CASH', 'MOBILE'];
const ListAnswerInput: Fields = [
  { name: 'answer', type: 'String', isRequired: true },
  { name: 'question', type: 'String', isRequired: true },
];
const CellCorrectionInput: Fields = [
  { name: 'cell', type: 'String', isRequired: true },
  { name: 'text', type: 'String', isRequired: true },
];
const ColumnChoiceInput: Fields = [
  { name: 'column', type: 'String', isRequired: true },
  { name: 'meaning', type: 'String', isRequired: true },
];
const ListChoicesInput: Fields = [
  { name: 'answers', type: 'ListAnswerInput', isList: true, fields: ListAnswerInput },
  { name: 'cells', type: 'CellCorrectionInput', isList: true, fields: CellCorrectionInput },
  { name: 'columns', type: 'ColumnChoiceInput', isList: true, fields: ColumnChoiceInput },
  { name: 'leftOut', type: 'String', isList: true },
];
const JointActionReferenceInput: Fields = [
  { name: 'id', type: 'ID', isRequired: true },
  { name: 'kind', type: 'ID', isRequired: true },
];
const PaymentDirection = ['IN', 'OUT'];
const ExpenseCategory = ['BANK_FEES', 'DIFFERENCES', 'EXCHANGE', 'FEES', 'INTEREST', 'MEETINGS', 'OFFICE', 'OTHER', 'RENT', 'SHORTFALL', 'STAFF', 'TRAVEL'];
const IncomeCategory = ['DIFFERENCES', 'DONATIONS', 'DUES', 'EXCHANGE', 'GRANTS', 'INTEREST', 'JOINING_FEES', 'OTHER', 'OVERAGE', 'SERVICES'];
const PayingParty = ['BOOK', 'MEMBER', 'SUPPLIER'];
const PartyInput: Fields = [
  { name: 'id', type: 'ID', isRequired: true },
  { name: 'kind', type: 'PayingParty', isRequired: true, codes: PayingParty },
];
const Till = ['BANK', 'CASH', 'MOBILE', 'TAX'];
const OwnAccount = ['BANK', 'CASH', 'EMPTIES', 'EQUITY', 'LOAN', 'LOSS', 'MOBILE', 'RESERVE', 'TAX'];
const PaymentInput: Fields = [
  { name: 'account', type: 'String' },
  { name: 'advanceFor', type: 'JointActionReferenceInput', fields: JointActionReferenceInput },
  { name: 'amount', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
  { name: 'bankAccount', type: 'String' },
  { name: 'book', type: 'ID' },
  { name: 'correctedFrom', type: 'String' },
  { name: 'direction', type: 'PaymentDirection', isRequired: true, codes: PaymentDirection },
  { name: 'dueAt', type: 'DateTime' },
  { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
  { name: 'expenseCategory', type: 'ExpenseCategory', codes: ExpenseCategory },
  { name: 'foreignAmount', type: 'MoneyInput', fields: MoneyInput },
  { name: 'furtherObligationIds', type: 'ID', isList: true },
  { name: 'incomeCategory', type: 'IncomeCategory', codes: IncomeCategory },
  { name: 'instalments', type: 'Int' },
  { name: 'isPartOfRow', type: 'Boolean' },
  { name: 'leftOutRows', type: 'String' },
  { name: 'obligationId', type: 'ID' },
  { name: 'paidAt', type: 'DateTime', isRequired: true },
  { name: 'party', type: 'PartyInput', isRequired: true, fields: PartyInput },
  { name: 'payer', type: 'PartyInput', fields: PartyInput },
  { name: 'reference', type: 'String', isRequired: true },
  { name: 'replaces', type: 'ID' },
  { name: 'through', type: 'Till', codes: Till },
  { name: 'transferBankAccount', type: 'String' },
  { name: 'transferWith', type: 'OwnAccount', codes: OwnAccount },
];
const ErasureReason = ['CONSENT_WITHDRAWN', 'LEGAL_OBLIGATION', 'NO_LONGER_NEEDED', 'OBJECTION', 'UNLAWFUL'];
const HarvestLoss = ['DISEASE', 'ILLNESS', 'VIOLENCE', 'WEATHER'];
const PersonInput: Fields = [
  { name: 'email', type: 'String' },
  { name: 'login', type: 'LoginInput', fields: LoginInput },
  { name: 'name', type: 'String', isRequired: true },
  { name: 'otherPhones', type: 'String' },
  { name: 'phone', type: 'String' },
  { name: 'sex', type: 'Sex', codes: Sex },
  { name: 'yearOfBirth', type: 'String' },
];
const Role = ['AUDITOR', 'AWARD_COMMITTEE', 'CDA', 'COMMISSION', 'COORDINATOR', 'INSPECTOR', 'MEDIATOR', 'PROGRAMME', 'TREASURER', 'VERIFIER'];
const AuditScopeInput: Fields = [
  { name: 'actions', type: 'ID', isList: true },
  { name: 'coversLateEntries', type: 'Boolean' },
  { name: 'end', type: 'DateTime' },
  { name: 'purpose', type: 'String', isRequired: true },
  { name: 'start', type: 'DateTime' },
];
const PriceListMark = ['COMMA', 'DOT'];
const PricePer = ['CASE', 'UNIT'];
const SectionTaxRateInput: Fields = [
  { name: 'section', type: 'String', isRequired: true },
  { name: 'taxRate', type: 'Decimal', isRequired: true, isShare: true },
];
const InvoiceLineInput: Fields = [
  { name: 'amount', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
  { name: 'description', type: 'String' },
  { name: 'kind', type: 'CostKind', isRequired: true, codes: CostKind },
  { name: 'taxRate', type: 'Decimal', isShare: true },
];
const EnclosedInvoiceInput: Fields = [
  { name: 'dueAt', type: 'DateTime' },
  { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
  { name: 'invoicedAt', type: 'DateTime' },
  { name: 'lines', type: 'InvoiceLineInput', isRequired: true, isList: true, fields: InvoiceLineInput },
  { name: 'number', type: 'String', isRequired: true },
  { name: 'total', type: 'MoneyInput', fields: MoneyInput },
];
const RejectionReason = ['DAMAGED', 'OTHER', 'QUALITY', 'SHORT_WEIGHT', 'WRONG_SPECIFICATION'];
const SelectionMarkInput: Fields = [
  { name: 'criterion', type: 'String', isRequired: true },
  { name: 'mark', type: 'Int', isRequired: true },
  { name: 'source', type: 'String', isRequired: true },
];
const ActivityStatus = ['DONE', 'DROPPED', 'OPEN'];
const RepaymentMarkInput: Fields = [
  { name: 'debtorId', type: 'ID', isRequired: true },
  { name: 'earlierTotal', type: 'MoneyInput', fields: MoneyInput },
  { name: 'givenUp', type: 'MoneyInput', fields: MoneyInput },
  { name: 'total', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
];
const JoinMatchInput: Fields = [
  { name: 'enterpriseId', type: 'ID' },
  { name: 'isNewPerson', type: 'Boolean' },
  { name: 'overrules', type: 'Boolean' },
  { name: 'personId', type: 'ID' },
  { name: 'requestId', type: 'ID', isRequired: true },
];
const GradePriceInput: Fields = [
  { name: 'grade', type: 'String', isRequired: true },
  { name: 'unitPrice', type: 'UnitPriceInput', isRequired: true, fields: UnitPriceInput },
];
const DisputeReason = ['NOT_AS_AGREED', 'NOT_AT_FAULT', 'NOT_OURS', 'OTHER', 'WRONG_FIGURE'];
const DisputeSide = ['ASSOCIATION', 'MEMBER'];
const BudgetLineInput: Fields = [
  { name: 'alone', type: 'MoneyInput', fields: MoneyInput },
  { name: 'amount', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
  { name: 'name', type: 'String', isRequired: true },
];
const KnownBuyerInput: Fields = [
  { name: 'buyerId', type: 'ID', isRequired: true },
  { name: 'comparedAt', type: 'DateTime', isRequired: true },
  { name: 'comparisonEvidence', type: 'EvidenceInput', fields: EvidenceInput },
  { name: 'deliveryDueAt', type: 'DateTime', isRequired: true },
  { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
  { name: 'exchange', type: 'ExchangeRateInput', fields: ExchangeRateInput },
  { name: 'gatePrices', type: 'GradePriceInput', isRequired: true, isList: true, fields: GradePriceInput },
  { name: 'hasSeveralLots', type: 'Boolean' },
  { name: 'prices', type: 'GradePriceInput', isRequired: true, isList: true, fields: GradePriceInput },
  { name: 'promisesDueAt', type: 'DateTime', isRequired: true },
];
const SaleTermsInput: Fields = [
  { name: 'advance', type: 'Decimal', isShare: true },
  { name: 'advancesFrom', type: 'AdvanceSource', defaultValue: 'BUYER', codes: AdvanceSource },
  { name: 'countedWeight', type: 'CountedWeight', defaultValue: 'FIRST', codes: CountedWeight },
  { name: 'grades', type: 'String', isRequired: true, isList: true },
  { name: 'overpaid', type: 'OverpaidAdvance', defaultValue: 'OWED', codes: OverpaidAdvance },
  { name: 'priceAlone', type: 'String', isRequired: true },
  { name: 'rejectsBorneBy', type: 'RejectBearer', defaultValue: 'DELIVERERS', codes: RejectBearer },
  { name: 'target', type: 'QuantityInput', isRequired: true, fields: QuantityInput },
  { name: 'taxNote', type: 'String' },
  { name: 'taxRate', type: 'Decimal', isShare: true },
];
const LeftOutBasketInput: Fields = [
  { name: 'enterpriseId', type: 'ID', isRequired: true },
  { name: 'reason', type: 'String', isRequired: true },
];
const FairTermsInput: Fields = [
  { name: 'closesAt', type: 'DateTime', isRequired: true },
  { name: 'heldAt', type: 'DateTime', isRequired: true },
  { name: 'minimumMembers', type: 'Int', isRequired: true },
  { name: 'place', type: 'String', isRequired: true },
];
const RenamedLineInput: Fields = [
  { name: 'formerName', type: 'String', isRequired: true },
  { name: 'name', type: 'String', isRequired: true },
];
const EnterpriseKind = ['ARTISAN', 'CONSORTIUM', 'FAMILY', 'FIRM'];
const EnterpriseSize = ['MEDIUM', 'MICRO', 'SMALL'];
const DuesRateInput: Fields = [
  { name: 'amount', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
  { name: 'clusterId', type: 'ID' },
  { name: 'kind', type: 'EnterpriseKind', codes: EnterpriseKind },
  { name: 'size', type: 'EnterpriseSize', codes: EnterpriseSize },
];
const EditedRowInput: Fields = [
  { name: 'corrected', type: 'String' },
  { name: 'inFile', type: 'String', isRequired: true },
  { name: 'row', type: 'String', isRequired: true },
];
const OpeningLineKind = ['BANK', 'CAPITAL', 'CASH', 'LOAN', 'MOBILE', 'PAYABLE', 'RECEIVABLE', 'TAX'];
const OpeningLineInput: Fields = [
  { name: 'amount', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
  { name: 'bankAccount', type: 'String' },
  { name: 'document', type: 'String' },
  { name: 'dueAt', type: 'DateTime' },
  { name: 'kind', type: 'OpeningLineKind', isRequired: true, codes: OpeningLineKind },
  { name: 'party', type: 'PartyInput', fields: PartyInput },
];
const ArticleInput: Fields = [
  { name: 'aliases', type: 'String', isList: true },
  { name: 'caseSize', type: 'Decimal', isRequired: true },
  { name: 'code', type: 'String', isRequired: true },
  { name: 'deposit', type: 'UnitPriceInput', fields: UnitPriceInput },
  { name: 'depositTaxRate', type: 'Decimal', isShare: true },
  { name: 'limit', type: 'Decimal' },
  { name: 'name', type: 'String', isRequired: true },
  { name: 'priceAlone', type: 'UnitPriceInput', fields: UnitPriceInput },
  { name: 'section', type: 'String' },
  { name: 'step', type: 'Decimal', isRequired: true },
  { name: 'taxRate', type: 'Decimal', isRequired: true, isShare: true },
  { name: 'tiers', type: 'TierInput', isRequired: true, isList: true, fields: TierInput },
  { name: 'unit', type: 'String', isRequired: true },
  { name: 'unitDecimals', type: 'Int', isRequired: true },
  { name: 'weight', type: 'Decimal' },
];
const PricesAloneSourceInput: Fields = [
  { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
  { name: 'quotedAt', type: 'DateTime', isRequired: true },
];
const FreightBasis = ['VALUE', 'WEIGHT'];
const SupplyTermsInput: Fields = [
  { name: 'ceiling', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
  { name: 'expiresAt', type: 'DateTime', isRequired: true },
  { name: 'fee', type: 'Decimal', isShare: true },
  { name: 'fillFrom', type: 'Decimal', isShare: true, defaultValue: '1' },
  { name: 'freeFrom', type: 'MoneyInput', fields: MoneyInput },
  { name: 'freight', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
  { name: 'freightBy', type: 'FreightBasis', defaultValue: 'VALUE', codes: FreightBasis },
  { name: 'freightTaxRate', type: 'Decimal', isShare: true, defaultValue: '0' },
  { name: 'minimumOrder', type: 'MoneyInput', fields: MoneyInput },
  { name: 'paidAhead', type: 'Boolean', defaultValue: 'false' },
  { name: 'payment', type: 'PaymentTime', defaultValue: 'IN_30_DAYS', codes: PaymentTime },
  { name: 'slipFrom', type: 'MoneyInput', fields: MoneyInput },
  { name: 'waivedForGoodRecord', type: 'Boolean' },
];
const AssetCostCategory = ['ENERGY', 'INSURANCE', 'MAINTENANCE', 'OPERATOR', 'OTHER', 'RENT'];
const ClusterBody = ['COMMISSION', 'STEERING_COMMITTEE'];
const InstitutionCapacityInput: Fields = [
  { name: 'institution', type: 'String', isRequired: true },
  { name: 'lacks', type: 'String' },
  { name: 'offers', type: 'String', isRequired: true },
];
const BuyerDemandInput: Fields = [
  { name: 'buyer', type: 'String', isRequired: true },
  { name: 'product', type: 'String', isRequired: true },
  { name: 'requirements', type: 'String' },
];
const QuantityTakenInput: Fields = [
  { name: 'enterpriseId', type: 'ID', isRequired: true },
  { name: 'quantity', type: 'QuantityInput', isRequired: true, fields: QuantityInput },
];
const AssetCondition = ['DAMAGED', 'GOOD'];
const ReturnedGoodsInput: Fields = [
  { name: 'enterpriseId', type: 'ID' },
  { name: 'quantity', type: 'QuantityInput', isRequired: true, fields: QuantityInput },
];
const RecordedActionKind = ['CAMPAIGN', 'MACHINE', 'PURCHASE', 'SALE'];
const RecordedOutlayInput: Fields = [
  { name: 'amount', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
  { name: 'enterpriseId', type: 'ID', isRequired: true },
];
const RecordedRowInput: Fields = [
  { name: 'alone', type: 'MoneyInput', fields: MoneyInput },
  { name: 'amount', type: 'MoneyInput', fields: MoneyInput },
  { name: 'enterpriseId', type: 'ID', isRequired: true },
  { name: 'quantity', type: 'Decimal' },
  { name: 'taxRate', type: 'Decimal', isShare: true },
  { name: 'usedAt', type: 'DateTime' },
];
const RecordSettlement = ['BILLED', 'OUTSIDE'];
const MarkSubject = ['APPLICATION', 'LICENCE'];
const PastUseInput: Fields = [
  { name: 'endsAt', type: 'DateTime', isRequired: true },
  { name: 'enterpriseId', type: 'ID', isRequired: true },
  { name: 'firstReading', type: 'Decimal' },
  { name: 'lastReading', type: 'Decimal' },
  { name: 'pieces', type: 'Int' },
  { name: 'startsAt', type: 'DateTime', isRequired: true },
];
const PhoneOrderRowInput: Fields = [
  { name: 'amount', type: 'MoneyInput', fields: MoneyInput },
  { name: 'corrects', type: 'ID' },
  { name: 'end', type: 'DateTime' },
  { name: 'enterpriseId', type: 'ID', isRequired: true },
  { name: 'isWithdrawal', type: 'Boolean' },
  { name: 'lines', type: 'BasketLineInput', isList: true, fields: BasketLineInput },
  { name: 'maximumLandedUnitPrice', type: 'UnitPriceInput', fields: UnitPriceInput },
  { name: 'pieces', type: 'Int' },
  { name: 'promised', type: 'PromisedGradeInput', isList: true, fields: PromisedGradeInput },
  { name: 'quantity', type: 'QuantityInput', fields: QuantityInput },
  { name: 'start', type: 'DateTime' },
];
const Outsiders = ['BUYERS', 'INVESTORS', 'PUBLIC_BODIES', 'SUPPLIERS'];
const EmptiesByDepositInput: Fields = [
  { name: 'deposit', type: 'UnitPriceInput', isRequired: true, fields: UnitPriceInput },
  { name: 'quantity', type: 'Int', isRequired: true },
];
const ArticleQuantityInput: Fields = [
  { name: 'article', type: 'String', isRequired: true },
  { name: 'quantity', type: 'Decimal', isRequired: true },
];
const ExtraSource = ['DELIVERY', 'LEFTOVERS', 'SHELF'];
const HandOutInput: Fields = [
  { name: 'enterpriseId', type: 'ID', isRequired: true },
  { name: 'lines', type: 'ArticleQuantityInput', isRequired: true, isList: true, fields: ArticleQuantityInput },
];
const FreeLineBearer = ['ASSOCIATION', 'MEMBERS'];
const FreeLineInput: Fields = [
  { name: 'amount', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
  { name: 'borneBy', type: 'FreeLineBearer', isRequired: true, codes: FreeLineBearer },
  { name: 'isRebate', type: 'Boolean' },
  { name: 'name', type: 'String', isRequired: true },
  { name: 'taxRate', type: 'Decimal', isShare: true, defaultValue: '0' },
];
const RestatedLineInput: Fields = [
  { name: 'article', type: 'String', isRequired: true },
  { name: 'quantity', type: 'Decimal' },
  { name: 'taxRate', type: 'Decimal', isShare: true },
  { name: 'unitPrice', type: 'UnitPriceInput', fields: UnitPriceInput },
];
const ReturnedArticleInput: Fields = [
  { name: 'article', type: 'String', isRequired: true },
  { name: 'enterpriseId', type: 'ID' },
  { name: 'quantity', type: 'Decimal', isRequired: true },
];
const SaleCostBearer = ['ALL', 'SHORT'];
const SheetCostInput: Fields = [
  { name: 'amount', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
  { name: 'supplierId', type: 'ID' },
  { name: 'what', type: 'String', isRequired: true },
];
const SheetDeliveryInput: Fields = [
  { name: 'enterpriseId', type: 'ID', isRequired: true },
  { name: 'grade', type: 'String', isRequired: true },
  { name: 'plots', type: 'String', isList: true },
  { name: 'quantity', type: 'QuantityInput', isRequired: true, fields: QuantityInput },
  { name: 'weighedAt', type: 'DateTime' },
];
const TwinningResultKind = ['CLUB', 'JOINT_VENTURE', 'PARTNERSHIP', 'VISIT'];
const ListedMemberInput: Fields = [
  { name: 'email', type: 'String' },
  { name: 'id', type: 'ID' },
  { name: 'isNew', type: 'Boolean' },
  { name: 'isNewPerson', type: 'Boolean' },
  { name: 'listedAs', type: 'String' },
  { name: 'memberNumber', type: 'String' },
  { name: 'name', type: 'String', isRequired: true },
  { name: 'officerId', type: 'ID' },
  { name: 'person', type: 'String' },
  { name: 'phones', type: 'String', isList: true },
  { name: 'registrationNumber', type: 'String' },
  { name: 'sex', type: 'Sex', codes: Sex },
  { name: 'village', type: 'String' },
  { name: 'yearOfBirth', type: 'String' },
];
const DowntimeCause = ['BREAKDOWN', 'INSPECTION', 'MAINTENANCE', 'OTHER'];
const FirmPractice = ['EQUAL_PAY', 'NO_CHILD_LABOUR', 'RECYCLING', 'SAFETY', 'SAFE_CHEMICALS', 'SAVING_ENERGY', 'SAVING_WATER', 'SOCIAL_INSURANCE', 'WRITTEN_CONTRACTS'];
const PaymentMethod = ['BANK', 'CASH', 'MOBILE'];
const OnConflict = ['REFUSE', 'SKIP'];
const ClusterSeatInput: Fields = [
  { name: 'name', type: 'String', isRequired: true },
  { name: 'stakeholder', type: 'Stakeholder', isRequired: true, codes: Stakeholder },
];
const LotDeliveryInput: Fields = [
  { name: 'deliveryId', type: 'ID', isRequired: true },
  { name: 'quantity', type: 'QuantityInput', fields: QuantityInput },
];
const AccountGroup = ['ACTION_COSTS', 'ACTION_FEES', 'ACTION_INCOME', 'BANK', 'CAPITAL', 'CASH', 'EARLIER_RESULTS', 'EMPTIES', 'EQUIPMENT', 'EXPENSE_BANK_FEES', 'EXPENSE_DIFFERENCES', 'EXPENSE_EXCHANGE', 'EXPENSE_FEES', 'EXPENSE_INTEREST', 'EXPENSE_MEETINGS', 'EXPENSE_OFFICE', 'EXPENSE_OTHER', 'EXPENSE_RENT', 'EXPENSE_SHORTFALL', 'EXPENSE_STAFF', 'EXPENSE_TRAVEL', 'GRANTS', 'INCOME_DIFFERENCES', 'INCOME_DONATIONS', 'INCOME_DUES', 'INCOME_EXCHANGE', 'INCOME_GRANTS', 'INCOME_INTEREST', 'INCOME_JOINING_FEES', 'INCOME_OTHER', 'INCOME_OVERAGE', 'INCOME_SERVICES', 'LOANS', 'LOSSES', 'MEMBERS', 'MOBILE', 'OTHER_PARTIES', 'RESERVES', 'SHARED_OUT', 'SUPPLIERS', 'TAX', 'UNSHARED', 'USE'];
const NumberedAccountGroupInput: Fields = [
  { name: 'group', type: 'AccountGroup', isRequired: true, codes: AccountGroup },
  { name: 'number', type: 'String', isRequired: true },
];
const ListedBasketInput: Fields = [
  { name: 'enterpriseId', type: 'ID', isRequired: true },
  { name: 'lines', type: 'BasketLineInput', isRequired: true, isList: true, fields: BasketLineInput },
];
const PlaceEntryInput: Fields = [
  { name: 'details', type: 'String' },
  { name: 'name', type: 'String', isRequired: true },
  { name: 'placeId', type: 'ID' },
];
const SelectionCriterionInput: Fields = [
  { name: 'name', type: 'String', isRequired: true },
  { name: 'weight', type: 'Int', isRequired: true },
];
const DutyOutcome = ['KEPT', 'MISSED', 'OPEN', 'WITHDRAWN'];
const LotPartPaymentInput: Fields = [
  { name: 'amount', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
  { name: 'lotId', type: 'ID', isRequired: true },
];
const SplitRowInput: Fields = [
  { name: 'amount', type: 'MoneyInput', fields: MoneyInput },
  { name: 'enterpriseId', type: 'ID', isRequired: true },
  { name: 'extra', type: 'MoneyInput', fields: MoneyInput },
  { name: 'quantity', type: 'Decimal' },
];
const SuggestionKind = ['FAIR', 'MACHINE', 'PURCHASE', 'SALE'];

export const forms = {
  absorbExcessCost: [
    { name: 'asLoss', type: 'Boolean' },
    { name: 'purchaseId', type: 'ID', isRequired: true },
  ] as Fields,
  acceptRoundFigures: [
    { name: 'accepts', type: 'ID', isRequired: true, isList: true },
    { name: 'roundId', type: 'ID', isRequired: true },
  ] as Fields,
  addAgendaItems: [
    { name: 'agenda', type: 'MotionInput', isRequired: true, isList: true, fields: MotionInput },
    { name: 'meetingId', type: 'ID', isRequired: true },
  ] as Fields,
  addDevice: [
  ] as Fields,
  addDisputeStatement: [
    { name: 'disputeId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'statement', type: 'String', isRequired: true },
  ] as Fields,
  addLateGrant: [
    { name: 'actionId', type: 'ID', isRequired: true },
    { name: 'amount', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'goesBack', type: 'GrantReturn', defaultValue: 'FIRST', codes: GrantReturn },
    { name: 'grantor', type: 'String', isRequired: true },
    { name: 'grantorId', type: 'ID' },
  ] as Fields,
  addPaymentEvidence: [
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'itemId', type: 'ID', isRequired: true },
  ] as Fields,
  admitMember: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
  ] as Fields,
  adoptClusterPlan: [
    { name: 'activities', type: 'ClusterActivityInput', isList: true, defaultValue: '[]', fields: ClusterActivityInput },
    { name: 'clusterId', type: 'ID', isRequired: true },
    { name: 'endsAt', type: 'DateTime', isRequired: true },
    { name: 'objectives', type: 'String', isList: true, defaultValue: '[]' },
    { name: 'startsAt', type: 'DateTime' },
    { name: 'targets', type: 'ClusterTargetInput', isList: true, defaultValue: '[]', fields: ClusterTargetInput },
    { name: 'vision', type: 'String', isRequired: true },
  ] as Fields,
  adoptProgrammeStrategy: [
    { name: 'clusterIds', type: 'ID', isList: true, defaultValue: '[]' },
    { name: 'endsAt', type: 'DateTime', isRequired: true },
    { name: 'targets', type: 'ProgrammeTargetInput', isList: true, defaultValue: '[]', fields: ProgrammeTargetInput },
    { name: 'title', type: 'String', isRequired: true },
  ] as Fields,
  agreeOnDuty: [
    { name: 'clusterId', type: 'ID', isRequired: true },
    { name: 'dueAt', type: 'DateTime', isRequired: true },
    { name: 'dutyId', type: 'ID' },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'supplierId', type: 'ID', isRequired: true },
    { name: 'task', type: 'String', isRequired: true },
  ] as Fields,
  agreeOnSharing: [
    { name: 'actionId', type: 'ID', isRequired: true },
    { name: 'interest', type: 'Decimal', isShare: true },
    { name: 'reserves', type: 'ReserveRuleInput', isRequired: true, isList: true, fields: ReserveRuleInput },
    { name: 'rest', type: 'SharingMethod', isRequired: true, codes: SharingMethod },
  ] as Fields,
  agreeToJoinRequest: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'mandateId', type: 'ID', isRequired: true },
  ] as Fields,
  agreeToShareTransfer: [
    { name: 'buyerId', type: 'ID', isRequired: true },
    { name: 'consortiumId', type: 'ID', isRequired: true },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'withdraws', type: 'Boolean' },
  ] as Fields,
  allowArchive: [
  ] as Fields,
  allowErasure: [
  ] as Fields,
  answerBidder: [
    { name: 'answer', type: 'String', isRequired: true },
    { name: 'purchaseId', type: 'ID', isRequired: true },
    { name: 'question', type: 'String', isRequired: true },
  ] as Fields,
  answerFinding: [
    { name: 'findingId', type: 'ID', isRequired: true },
    { name: 'note', type: 'String', isRequired: true },
  ] as Fields,
  answerMarkNotice: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'markId', type: 'ID', isRequired: true },
    { name: 'reply', type: 'String', isRequired: true },
  ] as Fields,
  answerNewPrices: [
    { name: 'accepts', type: 'String', isRequired: true, isList: true },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'roundId', type: 'ID', isRequired: true },
    { name: 'version', type: 'Int', isRequired: true },
  ] as Fields,
  answerRoundTaking: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'isAccepted', type: 'Boolean', isRequired: true },
    { name: 'roundId', type: 'ID', isRequired: true },
    { name: 'total', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
  ] as Fields,
  answerSaleDate: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'keepsPromise', type: 'Boolean', isRequired: true },
    { name: 'saleId', type: 'ID', isRequired: true },
  ] as Fields,
  answerSuggestion: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'quantity', type: 'Decimal' },
    { name: 'suggestionId', type: 'ID', isRequired: true },
  ] as Fields,
  applyForMark: [
    { name: 'criteriaVersion', type: 'Int', isRequired: true },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'markId', type: 'ID', isRequired: true },
    { name: 'products', type: 'String', isRequired: true, isList: true },
  ] as Fields,
  appointDelegate: [
    { name: 'end', type: 'DateTime' },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'login', type: 'LoginInput', fields: LoginInput },
    { name: 'personId', type: 'ID', isRequired: true },
    { name: 'scopes', type: 'MandateScope', isRequired: true, isList: true, codes: MandateScope },
    { name: 'start', type: 'DateTime' },
  ] as Fields,
  assignRoundPlace: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'placeId', type: 'ID', isRequired: true },
    { name: 'roundId', type: 'ID', isRequired: true },
  ] as Fields,
  awardDirectly: [
    { name: 'offerId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String' },
  ] as Fields,
  billRound: [
    { name: 'accepts', type: 'ID', isList: true },
    { name: 'isBeforeInvoice', type: 'Boolean' },
    { name: 'roundId', type: 'ID', isRequired: true },
  ] as Fields,
  bridgeGrant: [
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'grantId', type: 'ID', isRequired: true },
    { name: 'partyId', type: 'ID' },
  ] as Fields,
  buyAtKnownPrice: [
    { name: 'book', type: 'ID' },
    { name: 'charges', type: 'OfferChargeInput', isList: true, fields: OfferChargeInput },
    { name: 'clusterId', type: 'ID' },
    { name: 'commitmentsCloseAt', type: 'DateTime', isRequired: true },
    { name: 'comparedAt', type: 'DateTime' },
    { name: 'comparisonEvidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'freightTaxRate', type: 'Decimal', isShare: true },
    { name: 'item', type: 'ItemInput', isRequired: true, fields: ItemInput },
    { name: 'maximumQuantity', type: 'QuantityInput', isRequired: true, fields: QuantityInput },
    { name: 'maximumUnitPrice', type: 'UnitPriceInput', fields: UnitPriceInput },
    { name: 'minimumMembers', type: 'Int' },
    { name: 'minimumQuantity', type: 'QuantityInput', isRequired: true, fields: QuantityInput },
    { name: 'packSize', type: 'Decimal' },
    { name: 'payment', type: 'PaymentTime', codes: PaymentTime },
    { name: 'prepayment', type: 'PrepaymentTermsInput', fields: PrepaymentTermsInput },
    { name: 'priceAlone', type: 'UnitPriceInput', fields: UnitPriceInput },
    { name: 'purchaseId', type: 'ID' },
    { name: 'suggestionId', type: 'ID' },
    { name: 'supplierId', type: 'ID', isRequired: true },
    { name: 'supplierMemberId', type: 'ID' },
    { name: 'taxRate', type: 'Decimal', isShare: true },
    { name: 'tiers', type: 'TierInput', isRequired: true, isList: true, fields: TierInput },
    { name: 'title', type: 'String' },
  ] as Fields,
  callGuarantee: [
    { name: 'debt', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'guaranteeId', type: 'ID', isRequired: true },
  ] as Fields,
  callMeeting: [
    { name: 'agenda', type: 'MotionInput', isList: true, fields: MotionInput },
    { name: 'byTellers', type: 'Boolean' },
    { name: 'canEndEarly', type: 'Boolean' },
    { name: 'consortiumId', type: 'ID', isRequired: true },
    { name: 'endsAt', type: 'DateTime', isRequired: true },
    { name: 'secondCallOf', type: 'ID' },
    { name: 'startsAt', type: 'DateTime', isRequired: true },
    { name: 'title', type: 'String', isRequired: true },
  ] as Fields,
  callOffAsset: [
    { name: 'assetId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  callOffConsortium: [
    { name: 'consortiumId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  callOffQualityMark: [
    { name: 'markId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  cancelBulkPurchase: [
    { name: 'purchaseId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  cancelFunding: [
    { name: 'actionId', type: 'ID', isRequired: true },
    { name: 'fundingId', type: 'ID' },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  cancelJointSale: [
    { name: 'reason', type: 'String', isRequired: true },
    { name: 'saleId', type: 'ID', isRequired: true },
  ] as Fields,
  cancelLostPhone: [
    { name: 'personId', type: 'ID', isRequired: true },
    { name: 'reportId', type: 'ID', isRequired: true },
  ] as Fields,
  cancelMaintenance: [
    { name: 'maintenanceId', type: 'ID', isRequired: true },
  ] as Fields,
  cancelMeeting: [
    { name: 'meetingId', type: 'ID', isRequired: true },
  ] as Fields,
  cancelOrderRound: [
    { name: 'reason', type: 'String', isRequired: true },
    { name: 'roundId', type: 'ID', isRequired: true },
  ] as Fields,
  cancelRun: [
    { name: 'runId', type: 'ID', isRequired: true },
  ] as Fields,
  castBallot: [
    { name: 'choice', type: 'VoteChoice', isRequired: true, codes: VoteChoice },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'itemId', type: 'ID', isRequired: true },
  ] as Fields,
  changeAccessRules: [
    { name: 'assetId', type: 'ID', isRequired: true },
    { name: 'rules', type: 'AccessRulesInput', isRequired: true, fields: AccessRulesInput },
    { name: 'rulesVersion', type: 'Int', isRequired: true },
  ] as Fields,
  changeBooking: [
    { name: 'bookingId', type: 'ID', isRequired: true },
    { name: 'end', type: 'DateTime', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'pieces', type: 'Int' },
    { name: 'purpose', type: 'String' },
    { name: 'start', type: 'DateTime', isRequired: true },
  ] as Fields,
  changeClusterStage: [
    { name: 'clusterId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'stage', type: 'ClusterStage', isRequired: true, codes: ClusterStage },
  ] as Fields,
  changeLanguage: [
    { name: 'locale', type: 'String', isRequired: true },
  ] as Fields,
  changeMarkCriteria: [
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'markId', type: 'ID', isRequired: true },
    { name: 'requirements', type: 'String', isRequired: true },
    { name: 'years', type: 'Int', isRequired: true },
  ] as Fields,
  changeOwnContacts: [
    { name: 'email', type: 'String' },
    { name: 'phone', type: 'String' },
    { name: 'removes', type: 'Contact', isList: true, codes: Contact },
  ] as Fields,
  changeRoundCollection: [
    { name: 'deliveryAddress', type: 'String' },
    { name: 'deliveryAt', type: 'DateTime' },
    { name: 'pickUp', type: 'String' },
    { name: 'roundId', type: 'ID', isRequired: true },
  ] as Fields,
  changeRoundDeadline: [
    { name: 'closesAt', type: 'DateTime' },
    { name: 'roundId', type: 'ID', isRequired: true },
  ] as Fields,
  changeRules: [
    { name: 'awardApprovals', type: 'Int' },
    { name: 'costLimit', type: 'MoneyInput', fields: MoneyInput },
    { name: 'directAwardLimit', type: 'MoneyInput', fields: MoneyInput },
    { name: 'disclosure', type: 'Disclosure', codes: Disclosure },
    { name: 'financialYearStartMonth', type: 'Int' },
    { name: 'graceDays', type: 'Int' },
    { name: 'invoiceTolerance', type: 'Decimal', isShare: true },
    { name: 'membersMayStart', type: 'Boolean' },
    { name: 'minimumMembershipShare', type: 'Decimal', isShare: true },
    { name: 'networkNames', type: 'NetworkNames', codes: NetworkNames },
    { name: 'paymentDueDays', type: 'Int' },
    { name: 'paymentReference', type: 'MoneyInput', fields: MoneyInput },
    { name: 'purchaseFee', type: 'Decimal', isShare: true },
    { name: 'reliabilityHalfLifeDays', type: 'Int' },
    { name: 'reliabilityMinimumMonths', type: 'Int' },
    { name: 'reliabilityMinimumObservations', type: 'Int' },
    { name: 'salesTax', type: 'Decimal', isShare: true },
    { name: 'sealedBidsAbove', type: 'MoneyInput', fields: MoneyInput },
    { name: 'smallDifferenceLimit', type: 'MoneyInput', fields: MoneyInput },
    { name: 'splitsAtOnce', type: 'Boolean' },
  ] as Fields,
  changeTerms: [
    { name: 'purchaseId', type: 'ID', isRequired: true },
    { name: 'terms', type: 'TermsInput', isRequired: true, fields: TermsInput },
    { name: 'termsVersion', type: 'Int', isRequired: true },
  ] as Fields,
  checkSplit: [
    { name: 'mayCount', type: 'Boolean', isRequired: true },
    { name: 'recordId', type: 'ID', isRequired: true },
    { name: 'version', type: 'Int', isRequired: true },
  ] as Fields,
  chooseMessages: [
    { name: 'hour', type: 'Int' },
    { name: 'language', type: 'String' },
    { name: 'stopped', type: 'Contact', isRequired: true, isList: true, codes: Contact },
  ] as Fields,
  chooseRoundPlace: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'placeId', type: 'ID', isRequired: true },
    { name: 'roundId', type: 'ID', isRequired: true },
  ] as Fields,
  closeAssociation: [
  ] as Fields,
  closeDemand: [
    { name: 'purchaseId', type: 'ID', isRequired: true },
  ] as Fields,
  closeFunding: [
    { name: 'actionId', type: 'ID', isRequired: true },
  ] as Fields,
  closeSaleDeliveries: [
    { name: 'saleId', type: 'ID', isRequired: true },
  ] as Fields,
  closeSuggestion: [
    { name: 'suggestionId', type: 'ID', isRequired: true },
  ] as Fields,
  closeYear: [
    { name: 'book', type: 'ID' },
    { name: 'cashCounted', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
    { name: 'countedAt', type: 'DateTime' },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'isBankCompared', type: 'Boolean' },
    { name: 'note', type: 'String' },
    { name: 'yearEndsAt', type: 'DateTime', isRequired: true },
  ] as Fields,
  commissionAsset: [
    { name: 'acquisition', type: 'SetUpAcquisitionInput', fields: SetUpAcquisitionInput },
    { name: 'assetId', type: 'ID', isRequired: true },
    { name: 'comparisonEvidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'hireRate', type: 'SetUpHireRateInput', fields: SetUpHireRateInput },
    { name: 'reading', type: 'Decimal' },
    { name: 'tariff', type: 'SetUpTariffInput', fields: SetUpTariffInput },
  ] as Fields,
  completeMaintenance: [
    { name: 'assetId', type: 'ID', isRequired: true },
    { name: 'maintenanceId', type: 'ID' },
    { name: 'note', type: 'String' },
    { name: 'occurredAt', type: 'DateTime' },
    { name: 'reading', type: 'Decimal' },
  ] as Fields,
  completeRun: [
    { name: 'absent', type: 'ID', isList: true },
    { name: 'cost', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
    { name: 'dueAt', type: 'DateTime' },
    { name: 'occurredAt', type: 'DateTime' },
    { name: 'runId', type: 'ID', isRequired: true },
    { name: 'supplierId', type: 'ID' },
  ] as Fields,
  confirmBooking: [
    { name: 'bookingId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
  ] as Fields,
  confirmLostPhone: [
    { name: 'personId', type: 'ID', isRequired: true },
    { name: 'reportId', type: 'ID', isRequired: true },
  ] as Fields,
  confirmPurchase: [
    { name: 'purchaseId', type: 'ID', isRequired: true },
    { name: 'reference', type: 'String' },
  ] as Fields,
  confirmRecordedAction: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'recordId', type: 'ID', isRequired: true },
  ] as Fields,
  confirmRoundHandOuts: [
    { name: 'entries', type: 'HandOutEntryInput', isRequired: true, isList: true, fields: HandOutEntryInput },
    { name: 'roundId', type: 'ID', isRequired: true },
  ] as Fields,
  correctAgendaItem: [
    { name: 'itemId', type: 'ID', isRequired: true },
    { name: 'motion', type: 'MotionInput', isRequired: true, fields: MotionInput },
  ] as Fields,
  correctAssetDetails: [
    { name: 'assetId', type: 'ID', isRequired: true },
    { name: 'kind', type: 'AssetKind', isRequired: true, codes: AssetKind },
    { name: 'meterUnit', type: 'String' },
    { name: 'owner', type: 'OwnerInput', isRequired: true, fields: OwnerInput },
    { name: 'shareCapital', type: 'ShareCapitalInput', fields: ShareCapitalInput },
  ] as Fields,
  correctBasket: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'lines', type: 'BasketLineInput', isRequired: true, isList: true, fields: BasketLineInput },
    { name: 'roundId', type: 'ID', isRequired: true },
  ] as Fields,
  correctBatch: [
    { name: 'amounts', type: 'CorrectedAmountInput', isList: true, fields: CorrectedAmountInput },
    { name: 'batchId', type: 'ID', isRequired: true },
    { name: 'dueAt', type: 'DateTime' },
    { name: 'partyId', type: 'ID' },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  correctCluster: [
    { name: 'actionId', type: 'ID', isRequired: true },
    { name: 'clusterId', type: 'ID', isRequired: true },
  ] as Fields,
  correctCommitment: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'purchaseId', type: 'ID', isRequired: true },
    { name: 'quantity', type: 'QuantityInput', isRequired: true, fields: QuantityInput },
  ] as Fields,
  correctCompletedRun: [
    { name: 'absent', type: 'ID', isList: true },
    { name: 'runId', type: 'ID', isRequired: true },
    { name: 'supplierId', type: 'ID' },
  ] as Fields,
  correctEntry: [
    { name: 'code', type: 'String' },
    { name: 'collection', type: 'String' },
    { name: 'email', type: 'String' },
    { name: 'goods', type: 'String' },
    { name: 'id', type: 'ID', isRequired: true },
    { name: 'institution', type: 'Stakeholder', codes: Stakeholder },
    { name: 'isBuyer', type: 'Boolean' },
    { name: 'itemId', type: 'ID' },
    { name: 'login', type: 'LoginInput', fields: LoginInput },
    { name: 'memberNumber', type: 'String' },
    { name: 'name', type: 'String' },
    { name: 'otherPhones', type: 'String' },
    { name: 'partId', type: 'ID' },
    { name: 'phone', type: 'String' },
    { name: 'purpose', type: 'String' },
    { name: 'question', type: 'String' },
    { name: 'registrationNumber', type: 'String' },
    { name: 'removes', type: 'Contact', isList: true, codes: Contact },
    { name: 'salesRule', type: 'String' },
    { name: 'sector', type: 'String' },
    { name: 'sex', type: 'Sex', codes: Sex },
    { name: 'specification', type: 'String' },
    { name: 'territory', type: 'String' },
    { name: 'village', type: 'String' },
    { name: 'yearOfBirth', type: 'String' },
  ] as Fields,
  correctFoundersPayee: [
    { name: 'consortiumId', type: 'ID', isRequired: true },
    { name: 'isPaidDirectly', type: 'Boolean', isRequired: true },
  ] as Fields,
  correctFundingTarget: [
    { name: 'actionId', type: 'ID', isRequired: true },
    { name: 'target', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
  ] as Fields,
  correctGrant: [
    { name: 'amount', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
    { name: 'goesBack', type: 'GrantReturn', codes: GrantReturn },
    { name: 'grantId', type: 'ID', isRequired: true },
    { name: 'grantor', type: 'String' },
  ] as Fields,
  correctGuaranteedDebt: [
    { name: 'debt', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'guaranteeId', type: 'ID', isRequired: true },
  ] as Fields,
  correctMeterReading: [
    { name: 'reading', type: 'Decimal', isRequired: true },
    { name: 'readingId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  correctPledge: [
    { name: 'actionId', type: 'ID', isRequired: true },
    { name: 'amount', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
    { name: 'corrects', type: 'ID' },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'onlyPaid', type: 'Boolean' },
  ] as Fields,
  correctPriceAlone: [
    { name: 'agreementId', type: 'ID', isRequired: true },
    { name: 'article', type: 'String', isRequired: true },
    { name: 'fromVersion', type: 'Int' },
    { name: 'priceAlone', type: 'UnitPriceInput', isRequired: true, fields: UnitPriceInput },
    { name: 'priceListId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
    { name: 'untilVersion', type: 'Int' },
  ] as Fields,
  correctRegistration: [
    { name: 'consortiumId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'registrationNumber', type: 'String', isRequired: true },
  ] as Fields,
  correctRunCost: [
    { name: 'cost', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
    { name: 'runId', type: 'ID', isRequired: true },
  ] as Fields,
  correctRunTerms: [
    { name: 'capacity', type: 'QuantityInput', isRequired: true, fields: QuantityInput },
    { name: 'estimatedCost', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
    { name: 'minimum', type: 'QuantityInput', fields: QuantityInput },
    { name: 'runId', type: 'ID', isRequired: true },
    { name: 'sharing', type: 'RunSharing', isRequired: true, codes: RunSharing },
  ] as Fields,
  correctSalePromise: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'promised', type: 'PromisedGradeInput', isRequired: true, isList: true, fields: PromisedGradeInput },
    { name: 'saleId', type: 'ID', isRequired: true },
  ] as Fields,
  correctSaleTerms: [
    { name: 'advance', type: 'Decimal', isShare: true },
    { name: 'advancesFrom', type: 'AdvanceSource', codes: AdvanceSource },
    { name: 'correctsAdvances', type: 'Boolean' },
    { name: 'countedWeight', type: 'CountedWeight', codes: CountedWeight },
    { name: 'grades', type: 'CorrectedGradeInput', isRequired: true, isList: true, fields: CorrectedGradeInput },
    { name: 'overpaid', type: 'OverpaidAdvance', codes: OverpaidAdvance },
    { name: 'priceAlone', type: 'String', isRequired: true },
    { name: 'promisesDueAt', type: 'DateTime' },
    { name: 'rejectsBorneBy', type: 'RejectBearer', codes: RejectBearer },
    { name: 'saleId', type: 'ID', isRequired: true },
    { name: 'target', type: 'QuantityInput', isRequired: true, fields: QuantityInput },
    { name: 'taxNote', type: 'String' },
    { name: 'taxRate', type: 'Decimal', isShare: true },
    { name: 'unitDecimals', type: 'Int', isRequired: true },
  ] as Fields,
  correctShares: [
    { name: 'consortiumId', type: 'ID', isRequired: true },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'shares', type: 'Int', isRequired: true },
  ] as Fields,
  correctTraining: [
    { name: 'activity', type: 'String' },
    { name: 'clusterId', type: 'ID', isRequired: true },
    { name: 'enterpriseIds', type: 'ID', isList: true, defaultValue: '[]' },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'guestIds', type: 'ID', isList: true },
    { name: 'heldAt', type: 'DateTime', isRequired: true },
    { name: 'newGuests', type: 'TrainingGuestInput', isList: true, fields: TrainingGuestInput },
    { name: 'place', type: 'String', isRequired: true },
    { name: 'topic', type: 'String', isRequired: true },
    { name: 'trainerId', type: 'ID' },
    { name: 'trainingId', type: 'ID', isRequired: true },
  ] as Fields,
  correctUse: [
    { name: 'bookingId', type: 'ID', isRequired: true },
    { name: 'end', type: 'DateTime', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'start', type: 'DateTime', isRequired: true },
  ] as Fields,
  countVotes: [
    { name: 'meetingId', type: 'ID', isRequired: true },
  ] as Fields,
  createCluster: [
    { name: 'name', type: 'String', isRequired: true },
    { name: 'sector', type: 'String', isRequired: true },
    { name: 'stage', type: 'ClusterStage', isRequired: true, codes: ClusterStage },
    { name: 'territory', type: 'String', isRequired: true },
  ] as Fields,
  createProgramKey: [
    { name: 'endsAt', type: 'DateTime', isRequired: true },
    { name: 'name', type: 'String', isRequired: true },
    { name: 'scopes', type: 'KeyScope', isRequired: true, isList: true, codes: KeyScope },
  ] as Fields,
  deactivateSupplier: [
    { name: 'reason', type: 'String' },
    { name: 'supplierId', type: 'ID', isRequired: true },
  ] as Fields,
  decide: [
    { name: 'decisions', type: 'DecisionInput', isRequired: true, isList: true, fields: DecisionInput },
  ] as Fields,
  declareBaseline: [
    { name: 'basis', type: 'BaselineBasis', isRequired: true, codes: BaselineBasis },
    { name: 'corrects', type: 'ID' },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'memberPrices', type: 'MemberPriceInput', isList: true, fields: MemberPriceInput },
    { name: 'purchaseId', type: 'ID', isRequired: true },
    { name: 'quotedAt', type: 'DateTime', isRequired: true },
    { name: 'schedule', type: 'TierInput', isList: true, fields: TierInput },
    { name: 'source', type: 'String', isRequired: true },
  ] as Fields,
  declareDeliveryComplete: [
    { name: 'purchaseId', type: 'ID', isRequired: true },
  ] as Fields,
  declareHireBaseline: [
    { name: 'assetId', type: 'ID', isRequired: true },
    { name: 'basis', type: 'HireBasis', isRequired: true, codes: HireBasis },
    { name: 'corrects', type: 'ID' },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'includedTaxRate', type: 'Decimal', isShare: true },
    { name: 'ownership', type: 'OwnershipCostInput', fields: OwnershipCostInput },
    { name: 'per', type: 'HireUnit', isRequired: true, codes: HireUnit },
    { name: 'quotedAt', type: 'DateTime', isRequired: true },
    { name: 'rate', type: 'UnitPriceInput', fields: UnitPriceInput },
    { name: 'source', type: 'String', isRequired: true },
  ] as Fields,
  declineInvitation: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'purchaseId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'DeclineReason', isRequired: true, codes: DeclineReason },
  ] as Fields,
  dismissJoinRequests: [
    { name: 'requestIds', type: 'ID', isRequired: true, isList: true },
  ] as Fields,
  dismissLeader: [
    { name: 'electionId', type: 'ID' },
    { name: 'networkId', type: 'ID', isRequired: true },
  ] as Fields,
  dismissPaymentNotice: [
    { name: 'itemId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  disputeUse: [
    { name: 'bookingId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'reason', type: 'String' },
  ] as Fields,
  draftStatutes: [
    { name: 'consortiumId', type: 'ID', isRequired: true },
    { name: 'exchange', type: 'ForeignCurrencyInput', fields: ForeignCurrencyInput },
    { name: 'rulePackId', type: 'ID' },
    { name: 'rules', type: 'StatutesRuleInput', isRequired: true, isList: true, fields: StatutesRuleInput },
    { name: 'statutesVersion', type: 'Int', isRequired: true },
  ] as Fields,
  editBatchTitle: [
    { name: 'batchId', type: 'ID', isRequired: true },
    { name: 'title', type: 'String', isRequired: true },
  ] as Fields,
  editMarkProducts: [
    { name: 'endsAt', type: 'DateTime' },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'markId', type: 'ID', isRequired: true },
    { name: 'products', type: 'String', isRequired: true, isList: true },
  ] as Fields,
  editMarkRequirements: [
    { name: 'criteriaVersion', type: 'Int', isRequired: true },
    { name: 'markId', type: 'ID', isRequired: true },
    { name: 'requirements', type: 'String', isRequired: true },
  ] as Fields,
  electLeader: [
    { name: 'end', type: 'DateTime', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'most', type: 'MoneyInput', fields: MoneyInput },
    { name: 'networkId', type: 'ID', isRequired: true },
    { name: 'personId', type: 'ID', isRequired: true },
    { name: 'scopes', type: 'MandateScope', isRequired: true, isList: true, codes: MandateScope },
  ] as Fields,
  endCampaign: [
    { name: 'campaignId', type: 'ID', isRequired: true },
    { name: 'costs', type: 'FinalCampaignCostInput', isList: true, fields: FinalCampaignCostInput },
    { name: 'enterpriseIds', type: 'ID', isList: true },
    { name: 'happenedAt', type: 'DateTime' },
    { name: 'reason', type: 'String' },
  ] as Fields,
  endConflictOfInterest: [
    { name: 'personId', type: 'ID', isRequired: true },
    { name: 'purchaseId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  endDowntime: [
    { name: 'assetId', type: 'ID', isRequired: true },
    { name: 'occurredAt', type: 'DateTime' },
  ] as Fields,
  endJoinLink: [
  ] as Fields,
  endMandate: [
    { name: 'mandateId', type: 'ID', isRequired: true },
  ] as Fields,
  endMembership: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  endSession: [
    { name: 'sessionId', type: 'ID', isRequired: true },
  ] as Fields,
  endSupplierInterest: [
    { name: 'agreementId', type: 'ID', isRequired: true },
    { name: 'personId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  endSupplyAgreement: [
    { name: 'agreementId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  enterIncomeOrExpense: [
    { name: 'account', type: 'String', isRequired: true },
    { name: 'amount', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
    { name: 'bankAccount', type: 'String' },
    { name: 'book', type: 'ID' },
    { name: 'correctedFrom', type: 'String' },
    { name: 'dueAt', type: 'DateTime' },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'isRefund', type: 'Boolean' },
    { name: 'isUnpaid', type: 'Boolean' },
    { name: 'leftOutRows', type: 'String' },
    { name: 'paidAt', type: 'DateTime', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
    { name: 'reference', type: 'String' },
    { name: 'replaces', type: 'ID' },
    { name: 'supplierId', type: 'ID' },
    { name: 'through', type: 'MoneyPlace', codes: MoneyPlace },
  ] as Fields,
  enterPayments: [
    { name: 'bankFile', type: 'String' },
    { name: 'bankList', type: 'String' },
    { name: 'choices', type: 'ListChoicesInput', fields: ListChoicesInput },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'leftOutRows', type: 'String' },
    { name: 'payments', type: 'PaymentInput', isRequired: true, isList: true, fields: PaymentInput },
  ] as Fields,
  enterTransfer: [
    { name: 'amount', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
    { name: 'book', type: 'ID' },
    { name: 'correctedFrom', type: 'String' },
    { name: 'datedAt', type: 'DateTime' },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'from', type: 'OwnAccount', isRequired: true, codes: OwnAccount },
    { name: 'fromBankAccount', type: 'String' },
    { name: 'leftOutRows', type: 'String' },
    { name: 'reason', type: 'String', isRequired: true },
    { name: 'replaces', type: 'ID' },
    { name: 'to', type: 'OwnAccount', isRequired: true, codes: OwnAccount },
    { name: 'toBankAccount', type: 'String' },
  ] as Fields,
  eraseEntry: [
    { name: 'id', type: 'ID', isRequired: true },
    { name: 'reason', type: 'ErasureReason', isRequired: true, codes: ErasureReason },
    { name: 'waivesDebts', type: 'Boolean' },
  ] as Fields,
  excuseBooking: [
    { name: 'bookingId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  excuseSalePromise: [
    { name: 'cause', type: 'HarvestLoss', isRequired: true, codes: HarvestLoss },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'isExcused', type: 'Boolean', defaultValue: 'true' },
    { name: 'saleId', type: 'ID', isRequired: true },
  ] as Fields,
  extendBooking: [
    { name: 'bookingId', type: 'ID', isRequired: true },
    { name: 'end', type: 'DateTime', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
  ] as Fields,
  formNetwork: [
    { name: 'name', type: 'String', isRequired: true },
    { name: 'parentId', type: 'ID' },
  ] as Fields,
  foundConsortium: [
    { name: 'consortiumId', type: 'ID', isRequired: true },
    { name: 'isPaidDirectly', type: 'Boolean' },
  ] as Fields,
  giveLeftoverGoods: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'maximumLandedUnitPrice', type: 'UnitPriceInput', isRequired: true, fields: UnitPriceInput },
    { name: 'purchaseId', type: 'ID', isRequired: true },
    { name: 'quantity', type: 'QuantityInput', isRequired: true, fields: QuantityInput },
    { name: 'termsVersion', type: 'Int', isRequired: true },
  ] as Fields,
  giveProxy: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'holderId', type: 'ID' },
    { name: 'meetingId', type: 'ID', isRequired: true },
  ] as Fields,
  grantRole: [
    { name: 'actionIds', type: 'ID', isList: true },
    { name: 'clusterIds', type: 'ID', isList: true },
    { name: 'end', type: 'DateTime' },
    { name: 'person', type: 'PersonInput', fields: PersonInput },
    { name: 'personId', type: 'ID' },
    { name: 'predecessorId', type: 'ID' },
    { name: 'role', type: 'Role', isRequired: true, codes: Role },
    { name: 'scope', type: 'AuditScopeInput', fields: AuditScopeInput },
  ] as Fields,
  importPastActions: [
    { name: 'choices', type: 'ListChoicesInput', fields: ListChoicesInput },
    { name: 'file', type: 'String' },
    { name: 'isEstimate', type: 'Boolean' },
    { name: 'text', type: 'String' },
  ] as Fields,
  importPriceListFile: [
    { name: 'book', type: 'ID' },
    { name: 'choices', type: 'ListChoicesInput', fields: ListChoicesInput },
    { name: 'decimalMark', type: 'PriceListMark', codes: PriceListMark },
    { name: 'file', type: 'String' },
    { name: 'pricePer', type: 'PricePer', codes: PricePer },
    { name: 'sectionTaxRates', type: 'SectionTaxRateInput', isList: true, fields: SectionTaxRateInput },
    { name: 'supplierId', type: 'ID', isRequired: true },
    { name: 'taxRate', type: 'Decimal', isShare: true },
    { name: 'text', type: 'String' },
  ] as Fields,
  inspectDelivery: [
    { name: 'accepted', type: 'QuantityInput', isRequired: true, fields: QuantityInput },
    { name: 'deliveryId', type: 'ID', isRequired: true },
    { name: 'invoice', type: 'EnclosedInvoiceInput', fields: EnclosedInvoiceInput },
    { name: 'isCorrection', type: 'Boolean' },
    { name: 'isLast', type: 'Boolean' },
    { name: 'rejected', type: 'QuantityInput', isRequired: true, fields: QuantityInput },
    { name: 'rejectionReason', type: 'RejectionReason', codes: RejectionReason },
    { name: 'remark', type: 'String' },
  ] as Fields,
  inviteEnterprises: [
    { name: 'enterpriseIds', type: 'ID', isRequired: true, isList: true },
    { name: 'purchaseId', type: 'ID', isRequired: true },
  ] as Fields,
  inviteSuppliers: [
    { name: 'closesAt', type: 'DateTime', isRequired: true },
    { name: 'currencies', type: 'ForeignCurrencyInput', isList: true, fields: ForeignCurrencyInput },
    { name: 'delivery', type: 'String', isRequired: true },
    { name: 'purchaseId', type: 'ID', isRequired: true },
    { name: 'specification', type: 'String' },
    { name: 'supplierIds', type: 'ID', isRequired: true, isList: true },
    { name: 'tellsPrice', type: 'Boolean' },
  ] as Fields,
  issuePaymentRecord: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'registrationNumber', type: 'String' },
  ] as Fields,
  issueShare: [
    { name: 'assetId', type: 'ID', isRequired: true },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'shares', type: 'Int', isRequired: true },
  ] as Fields,
  joinEntries: [
    { name: 'duplicateId', type: 'ID', isRequired: true },
    { name: 'originalId', type: 'ID', isRequired: true },
  ] as Fields,
  joinNetwork: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'networkId', type: 'ID', isRequired: true },
  ] as Fields,
  joinRun: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'quantity', type: 'QuantityInput', isRequired: true, fields: QuantityInput },
    { name: 'runId', type: 'ID', isRequired: true },
  ] as Fields,
  leaveConsortium: [
    { name: 'consortiumId', type: 'ID', isRequired: true },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'stays', type: 'Boolean' },
  ] as Fields,
  leaveNetwork: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'networkId', type: 'ID', isRequired: true },
  ] as Fields,
  leaveOutUnpaid: [
    { name: 'purchaseId', type: 'ID', isRequired: true },
  ] as Fields,
  leaveRun: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'runId', type: 'ID', isRequired: true },
  ] as Fields,
  locatePlot: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'latitude', type: 'String' },
    { name: 'longitude', type: 'String' },
    { name: 'plot', type: 'String', isRequired: true },
  ] as Fields,
  makeCommitment: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'maximumLandedUnitPrice', type: 'UnitPriceInput', isRequired: true, fields: UnitPriceInput },
    { name: 'purchaseId', type: 'ID', isRequired: true },
    { name: 'quantity', type: 'QuantityInput', isRequired: true, fields: QuantityInput },
    { name: 'termsVersion', type: 'Int', isRequired: true },
  ] as Fields,
  makeOfficerDecision: [
    { name: 'consortiumId', type: 'ID', isRequired: true },
    { name: 'motion', type: 'MotionInput', isRequired: true, fields: MotionInput },
  ] as Fields,
  markCandidate: [
    { name: 'clusterId', type: 'ID', isRequired: true },
    { name: 'marks', type: 'SelectionMarkInput', isList: true, defaultValue: '[]', fields: SelectionMarkInput },
  ] as Fields,
  markClusterActivity: [
    { name: 'activity', type: 'String', isRequired: true },
    { name: 'clusterId', type: 'ID', isRequired: true },
    { name: 'happenedAt', type: 'DateTime' },
    { name: 'status', type: 'ActivityStatus', isRequired: true, codes: ActivityStatus },
  ] as Fields,
  markRepaid: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'recordId', type: 'ID', isRequired: true },
    { name: 'repayments', type: 'RepaymentMarkInput', isRequired: true, isList: true, fields: RepaymentMarkInput },
  ] as Fields,
  matchJoinRequests: [
    { name: 'matches', type: 'JoinMatchInput', isRequired: true, isList: true, fields: JoinMatchInput },
  ] as Fields,
  moveBidDeadline: [
    { name: 'closesAt', type: 'DateTime', isRequired: true },
    { name: 'purchaseId', type: 'ID', isRequired: true },
  ] as Fields,
  moveFundingDeadline: [
    { name: 'actionId', type: 'ID', isRequired: true },
    { name: 'closesAt', type: 'DateTime', isRequired: true },
  ] as Fields,
  moveMaintenance: [
    { name: 'end', type: 'DateTime', isRequired: true },
    { name: 'maintenanceId', type: 'ID', isRequired: true },
    { name: 'start', type: 'DateTime', isRequired: true },
  ] as Fields,
  moveMeeting: [
    { name: 'endsAt', type: 'DateTime', isRequired: true },
    { name: 'meetingId', type: 'ID', isRequired: true },
    { name: 'startsAt', type: 'DateTime', isRequired: true },
    { name: 'title', type: 'String' },
  ] as Fields,
  movePurchaseDates: [
    { name: 'commitmentsCloseAt', type: 'DateTime' },
    { name: 'deliveryAt', type: 'DateTime' },
    { name: 'demandClosesAt', type: 'DateTime' },
    { name: 'purchaseId', type: 'ID', isRequired: true },
  ] as Fields,
  movePurchaseOrder: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'fromEnterpriseId', type: 'ID', isRequired: true },
    { name: 'maximumLandedUnitPrice', type: 'UnitPriceInput', fields: UnitPriceInput },
    { name: 'purchaseId', type: 'ID', isRequired: true },
    { name: 'quantity', type: 'QuantityInput', fields: QuantityInput },
    { name: 'termsVersion', type: 'Int', isRequired: true },
  ] as Fields,
  moveRegistrationDate: [
    { name: 'consortiumId', type: 'ID', isRequired: true },
    { name: 'registrationDueAt', type: 'DateTime', isRequired: true },
  ] as Fields,
  moveRoundBasket: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'fromEnterpriseId', type: 'ID', isRequired: true },
    { name: 'roundId', type: 'ID', isRequired: true },
  ] as Fields,
  moveRun: [
    { name: 'end', type: 'DateTime', isRequired: true },
    { name: 'joiningEndsAt', type: 'DateTime', isRequired: true },
    { name: 'runId', type: 'ID', isRequired: true },
    { name: 'start', type: 'DateTime', isRequired: true },
  ] as Fields,
  moveSaleDate: [
    { name: 'deliveryDueAt', type: 'DateTime', isRequired: true },
    { name: 'saleId', type: 'ID', isRequired: true },
  ] as Fields,
  moveSalePromise: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'fromEnterpriseId', type: 'ID', isRequired: true },
    { name: 'saleId', type: 'ID', isRequired: true },
  ] as Fields,
  nameCustodians: [
    { name: 'assetId', type: 'ID', isRequired: true },
    { name: 'custodians', type: 'ID', isRequired: true, isList: true },
  ] as Fields,
  noteGatePrices: [
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'notedAt', type: 'DateTime', isRequired: true },
    { name: 'prices', type: 'GradePriceInput', isRequired: true, isList: true, fields: GradePriceInput },
    { name: 'saleId', type: 'ID', isRequired: true },
    { name: 'wrongNotedAt', type: 'DateTime' },
  ] as Fields,
  objectToRecordedAction: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'isForPayer', type: 'Boolean' },
    { name: 'reason', type: 'String', isRequired: true },
    { name: 'recordId', type: 'ID', isRequired: true },
  ] as Fields,
  openBids: [
    { name: 'purchaseId', type: 'ID', isRequired: true },
  ] as Fields,
  openBulkPurchase: [
    { name: 'book', type: 'ID' },
    { name: 'clusterId', type: 'ID' },
    { name: 'item', type: 'ItemInput', isRequired: true, fields: ItemInput },
    { name: 'suggestionId', type: 'ID' },
    { name: 'terms', type: 'TermsInput', isRequired: true, fields: TermsInput },
    { name: 'title', type: 'String', isRequired: true },
  ] as Fields,
  openBulkPurchaseAgain: [
    { name: 'demandClosesAt', type: 'DateTime' },
    { name: 'freightTaxRate', type: 'Decimal', isShare: true },
    { name: 'previousPurchaseId', type: 'ID', isRequired: true },
    { name: 'taxRate', type: 'Decimal', isShare: true },
    { name: 'title', type: 'String' },
  ] as Fields,
  openCampaign: [
    { name: 'book', type: 'ID' },
    { name: 'clusterId', type: 'ID' },
    { name: 'purpose', type: 'String', isRequired: true },
    { name: 'salesRule', type: 'String', isRequired: true },
    { name: 'suggestionId', type: 'ID' },
    { name: 'title', type: 'String', isRequired: true },
  ] as Fields,
  openDispute: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'lineId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'DisputeReason', isRequired: true, codes: DisputeReason },
    { name: 'side', type: 'DisputeSide', codes: DisputeSide },
    { name: 'statement', type: 'String', isRequired: true },
  ] as Fields,
  openFair: [
    { name: 'book', type: 'ID' },
    { name: 'closesAt', type: 'DateTime', isRequired: true },
    { name: 'clusterId', type: 'ID' },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'heldAt', type: 'DateTime', isRequired: true },
    { name: 'lines', type: 'BudgetLineInput', isRequired: true, isList: true, fields: BudgetLineInput },
    { name: 'minimumMembers', type: 'Int', isRequired: true },
    { name: 'place', type: 'String', isRequired: true },
    { name: 'purpose', type: 'String' },
    { name: 'salesRule', type: 'String' },
    { name: 'suggestionId', type: 'ID' },
    { name: 'title', type: 'String', isRequired: true },
  ] as Fields,
  openFunding: [
    { name: 'actionId', type: 'ID', isRequired: true },
    { name: 'closesAt', type: 'DateTime', isRequired: true },
    { name: 'target', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
  ] as Fields,
  openJoinLink: [
  ] as Fields,
  openJointSale: [
    { name: 'book', type: 'ID' },
    { name: 'clusterId', type: 'ID' },
    { name: 'item', type: 'ItemInput', isRequired: true, fields: ItemInput },
    { name: 'knownBuyer', type: 'KnownBuyerInput', fields: KnownBuyerInput },
    { name: 'suggestionId', type: 'ID' },
    { name: 'terms', type: 'SaleTermsInput', isRequired: true, fields: SaleTermsInput },
    { name: 'title', type: 'String', isRequired: true },
  ] as Fields,
  openOrderRound: [
    { name: 'agreementId', type: 'ID', isRequired: true },
    { name: 'closesAt', type: 'DateTime', isRequired: true },
    { name: 'clusterId', type: 'ID', isRequired: true },
    { name: 'deliveryAddress', type: 'String' },
    { name: 'deliveryAt', type: 'DateTime' },
    { name: 'number', type: 'Int', isRequired: true },
    { name: 'pickUp', type: 'String' },
    { name: 'title', type: 'String' },
  ] as Fields,
  placeRoundOrder: [
    { name: 'leftOut', type: 'LeftOutBasketInput', isList: true, fields: LeftOutBasketInput },
    { name: 'roundId', type: 'ID', isRequired: true },
    { name: 'roundUp', type: 'String', isList: true },
  ] as Fields,
  pledge: [
    { name: 'actionId', type: 'ID', isRequired: true },
    { name: 'amount', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
  ] as Fields,
  prepareSignInSheet: [
    { name: 'expiresAt', type: 'DateTime' },
    { name: 'personIds', type: 'ID', isRequired: true, isList: true },
  ] as Fields,
  promiseToSell: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'promised', type: 'PromisedGradeInput', isRequired: true, isList: true, fields: PromisedGradeInput },
    { name: 'saleId', type: 'ID', isRequired: true },
  ] as Fields,
  proposeCampaignBudget: [
    { name: 'assetIds', type: 'ID', isRequired: true, isList: true },
    { name: 'campaignId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'fair', type: 'FairTermsInput', fields: FairTermsInput },
    { name: 'isCorrection', type: 'Boolean' },
    { name: 'lines', type: 'BudgetLineInput', isRequired: true, isList: true, fields: BudgetLineInput },
    { name: 'renamed', type: 'RenamedLineInput', isList: true, fields: RenamedLineInput },
  ] as Fields,
  proposeCharges: [
    { name: 'account', type: 'String', isRequired: true },
    { name: 'amount', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
    { name: 'book', type: 'ID' },
    { name: 'dueAt', type: 'DateTime', isRequired: true },
    { name: 'isCredit', type: 'Boolean' },
    { name: 'isRepeated', type: 'Boolean' },
    { name: 'memberIds', type: 'ID', isRequired: true, isList: true },
    { name: 'periodEndsAt', type: 'DateTime', isRequired: true },
    { name: 'periodStartsAt', type: 'DateTime', isRequired: true },
    { name: 'title', type: 'String', isRequired: true },
  ] as Fields,
  proposeConsortium: [
    { name: 'clusterId', type: 'ID' },
    { name: 'exchange', type: 'ForeignCurrencyInput', fields: ForeignCurrencyInput },
    { name: 'registrationDueAt', type: 'DateTime', isRequired: true },
    { name: 'rulePackId', type: 'ID' },
    { name: 'rules', type: 'StatutesRuleInput', isRequired: true, isList: true, fields: StatutesRuleInput },
    { name: 'title', type: 'String', isRequired: true },
  ] as Fields,
  proposeDisputeOutcome: [
    { name: 'amount', type: 'MoneyInput', fields: MoneyInput },
    { name: 'disputeId', type: 'ID', isRequired: true },
    { name: 'excused', type: 'Boolean' },
    { name: 'grounds', type: 'String', isRequired: true },
  ] as Fields,
  proposeDistribution: [
    { name: 'actionId', type: 'ID', isRequired: true },
    { name: 'undoes', type: 'ID' },
  ] as Fields,
  proposeDues: [
    { name: 'book', type: 'ID' },
    { name: 'dueAt', type: 'DateTime', isRequired: true },
    { name: 'isInvoiced', type: 'Boolean' },
    { name: 'joinedSinceAt', type: 'DateTime' },
    { name: 'joiningFee', type: 'MoneyInput', fields: MoneyInput },
    { name: 'periodEndsAt', type: 'DateTime', isRequired: true },
    { name: 'periodStartsAt', type: 'DateTime', isRequired: true },
    { name: 'rates', type: 'DuesRateInput', isRequired: true, isList: true, fields: DuesRateInput },
    { name: 'title', type: 'String', isRequired: true },
  ] as Fields,
  proposeOpeningList: [
    { name: 'book', type: 'ID' },
    { name: 'datedAt', type: 'DateTime', isRequired: true },
    { name: 'editedRows', type: 'EditedRowInput', isList: true, fields: EditedRowInput },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'lines', type: 'OpeningLineInput', isRequired: true, isList: true, fields: OpeningLineInput },
  ] as Fields,
  proposePaymentAccount: [
    { name: 'holder', type: 'String', isRequired: true },
    { name: 'number', type: 'String', isRequired: true },
    { name: 'provider', type: 'String', isRequired: true },
  ] as Fields,
  proposePriceChange: [
    { name: 'agreementId', type: 'ID', isRequired: true },
    { name: 'article', type: 'ArticleInput', fields: ArticleInput },
    { name: 'priceListId', type: 'ID' },
    { name: 'replacesLimit', type: 'Boolean' },
    { name: 'withdraws', type: 'String' },
  ] as Fields,
  proposeSaleContract: [
    { name: 'buyerId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
    { name: 'saleId', type: 'ID', isRequired: true },
  ] as Fields,
  proposeSupplyTerms: [
    { name: 'code', type: 'String', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'priceListId', type: 'ID', isRequired: true },
    { name: 'pricesAlone', type: 'PricesAloneSourceInput', fields: PricesAloneSourceInput },
    { name: 'reason', type: 'String' },
    { name: 'replacesFee', type: 'Boolean' },
    { name: 'supplierId', type: 'ID', isRequired: true },
    { name: 'terms', type: 'SupplyTermsInput', isRequired: true, fields: SupplyTermsInput },
  ] as Fields,
  publishFirmTotals: [
    { name: 'clusterId', type: 'ID', isRequired: true },
    { name: 'year', type: 'Int', isRequired: true },
  ] as Fields,
  reactivateSupplier: [
    { name: 'supplierId', type: 'ID', isRequired: true },
  ] as Fields,
  reclassifyEnterprise: [
    { name: 'clusterId', type: 'ID', isRequired: true },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'kind', type: 'EnterpriseKind', codes: EnterpriseKind },
    { name: 'size', type: 'EnterpriseSize', isRequired: true, codes: EnterpriseSize },
  ] as Fields,
  recordAcquisition: [
    { name: 'assetId', type: 'ID', isRequired: true },
    { name: 'donated', type: 'MoneyInput', fields: MoneyInput },
    { name: 'dueAt', type: 'DateTime' },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'granted', type: 'MoneyInput', fields: MoneyInput },
    { name: 'isAlreadyOwned', type: 'Boolean' },
    { name: 'lifeYears', type: 'Int', isRequired: true },
    { name: 'occurredAt', type: 'DateTime' },
    { name: 'price', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
    { name: 'salvage', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
    { name: 'supplierId', type: 'ID' },
  ] as Fields,
  recordAssetCost: [
    { name: 'amount', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
    { name: 'assetId', type: 'ID', isRequired: true },
    { name: 'category', type: 'AssetCostCategory', isRequired: true, codes: AssetCostCategory },
    { name: 'corrects', type: 'ID' },
    { name: 'dueAt', type: 'DateTime' },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'occurredAt', type: 'DateTime' },
    { name: 'reclaimedTax', type: 'MoneyInput', fields: MoneyInput },
    { name: 'supplierId', type: 'ID' },
    { name: 'variable', type: 'Boolean', isRequired: true },
  ] as Fields,
  recordBidDeadlineTold: [
    { name: 'closesAt', type: 'DateTime', isRequired: true },
    { name: 'purchaseId', type: 'ID', isRequired: true },
    { name: 'supplierIds', type: 'ID', isRequired: true, isList: true },
  ] as Fields,
  recordCampaignCost: [
    { name: 'amount', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
    { name: 'campaignId', type: 'ID', isRequired: true },
    { name: 'corrects', type: 'ID' },
    { name: 'dueAt', type: 'DateTime' },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'incurredAt', type: 'DateTime' },
    { name: 'line', type: 'String', isRequired: true },
    { name: 'supplierId', type: 'ID' },
    { name: 'taxRate', type: 'Decimal', isShare: true },
  ] as Fields,
  recordClusterMinutes: [
    { name: 'body', type: 'ClusterBody', isRequired: true, codes: ClusterBody },
    { name: 'clusterId', type: 'ID', isRequired: true },
    { name: 'corrects', type: 'ID' },
    { name: 'decided', type: 'String', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'heldAt', type: 'DateTime', isRequired: true },
    { name: 'invited', type: 'Int' },
    { name: 'present', type: 'Int' },
  ] as Fields,
  recordClusterStudy: [
    { name: 'capacities', type: 'InstitutionCapacityInput', isList: true, fields: InstitutionCapacityInput },
    { name: 'clusterId', type: 'ID', isRequired: true },
    { name: 'demand', type: 'BuyerDemandInput', isList: true, fields: BuyerDemandInput },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'hindrances', type: 'DeclineReason', isList: true, defaultValue: '[]', codes: DeclineReason },
    { name: 'opportunities', type: 'String', isList: true, defaultValue: '[]' },
    { name: 'strengths', type: 'String', isList: true, defaultValue: '[]' },
    { name: 'threats', type: 'String', isList: true, defaultValue: '[]' },
    { name: 'weaknesses', type: 'String', isList: true, defaultValue: '[]' },
  ] as Fields,
  recordDelivery: [
    { name: 'collection', type: 'String' },
    { name: 'corrects', type: 'ID' },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'freeQuantity', type: 'QuantityInput', fields: QuantityInput },
    { name: 'occurredAt', type: 'DateTime' },
    { name: 'purchaseId', type: 'ID', isRequired: true },
    { name: 'quantity', type: 'QuantityInput', isRequired: true, fields: QuantityInput },
    { name: 'reference', type: 'String' },
  ] as Fields,
  recordGrant: [
    { name: 'actionId', type: 'ID', isRequired: true },
    { name: 'amount', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'goesBack', type: 'GrantReturn', defaultValue: 'FIRST', codes: GrantReturn },
    { name: 'grantor', type: 'String', isRequired: true },
    { name: 'grantorId', type: 'ID' },
  ] as Fields,
  recordGuaranteedDebt: [
    { name: 'debt', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'guaranteeId', type: 'ID', isRequired: true },
  ] as Fields,
  recordHandOut: [
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'members', type: 'QuantityTakenInput', isRequired: true, isList: true, fields: QuantityTakenInput },
    { name: 'purchaseId', type: 'ID', isRequired: true },
  ] as Fields,
  recordHandOver: [
    { name: 'bookingId', type: 'ID', isRequired: true },
    { name: 'condition', type: 'AssetCondition', isRequired: true, codes: AssetCondition },
    { name: 'note', type: 'String' },
    { name: 'occurredAt', type: 'DateTime' },
    { name: 'reading', type: 'Decimal' },
  ] as Fields,
  recordInvoice: [
    { name: 'corrects', type: 'ID' },
    { name: 'credits', type: 'ID' },
    { name: 'dueAt', type: 'DateTime' },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'invoicedAt', type: 'DateTime' },
    { name: 'lines', type: 'InvoiceLineInput', isRequired: true, isList: true, fields: InvoiceLineInput },
    { name: 'number', type: 'String', isRequired: true },
    { name: 'purchaseId', type: 'ID', isRequired: true },
    { name: 'returned', type: 'ReturnedGoodsInput', isList: true, fields: ReturnedGoodsInput },
    { name: 'supplierId', type: 'ID', isRequired: true },
    { name: 'total', type: 'MoneyInput', fields: MoneyInput },
  ] as Fields,
  recordJointAction: [
    { name: 'amount', type: 'MoneyInput', fields: MoneyInput },
    { name: 'clusterId', type: 'ID' },
    { name: 'commission', type: 'MoneyInput', fields: MoneyInput },
    { name: 'comparedAt', type: 'DateTime' },
    { name: 'comparisonEvidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'corrects', type: 'ID' },
    { name: 'costs', type: 'MoneyInput', fields: MoneyInput },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'grant', type: 'MoneyInput', fields: MoneyInput },
    { name: 'happenedAt', type: 'DateTime', isRequired: true },
    { name: 'hasAgentHelped', type: 'Boolean' },
    { name: 'isDebtOnly', type: 'Boolean' },
    { name: 'isEstimate', type: 'Boolean' },
    { name: 'isRepaid', type: 'Boolean' },
    { name: 'isTurnover', type: 'Boolean' },
    { name: 'kind', type: 'RecordedActionKind', isRequired: true, codes: RecordedActionKind },
    { name: 'machineId', type: 'ID' },
    { name: 'paidBy', type: 'RecordedOutlayInput', isList: true, fields: RecordedOutlayInput },
    { name: 'partyMemberId', type: 'ID' },
    { name: 'partyName', type: 'String' },
    { name: 'priceAlone', type: 'UnitPriceInput', fields: UnitPriceInput },
    { name: 'purchaseFee', type: 'Decimal', isShare: true },
    { name: 'reference', type: 'String' },
    { name: 'rows', type: 'RecordedRowInput', isRequired: true, isList: true, fields: RecordedRowInput },
    { name: 'salesTax', type: 'Decimal', isShare: true },
    { name: 'settlement', type: 'RecordSettlement', isRequired: true, codes: RecordSettlement },
    { name: 'supplierId', type: 'ID' },
    { name: 'tax', type: 'MoneyInput', fields: MoneyInput },
    { name: 'tieBreakAt', type: 'DateTime' },
    { name: 'title', type: 'String', isRequired: true },
    { name: 'unit', type: 'String' },
    { name: 'upholds', type: 'ID', isList: true },
  ] as Fields,
  recordLinksSent: [
    { name: 'purchaseId', type: 'ID', isRequired: true },
  ] as Fields,
  recordMarkAudit: [
    { name: 'corrects', type: 'ID' },
    { name: 'endangers', type: 'Boolean' },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'findings', type: 'String', isRequired: true },
    { name: 'markId', type: 'ID', isRequired: true },
    { name: 'passed', type: 'Boolean', isRequired: true },
    { name: 'subject', type: 'MarkSubject', isRequired: true, codes: MarkSubject },
  ] as Fields,
  recordMeterReading: [
    { name: 'assetId', type: 'ID', isRequired: true },
    { name: 'occurredAt', type: 'DateTime' },
    { name: 'reading', type: 'Decimal', isRequired: true },
  ] as Fields,
  recordMinutes: [
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'meetingId', type: 'ID', isRequired: true },
  ] as Fields,
  recordOffer: [
    { name: 'charges', type: 'OfferChargeInput', isRequired: true, isList: true, fields: OfferChargeInput },
    { name: 'corrects', type: 'ID' },
    { name: 'deliveryDays', type: 'Int' },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'exchange', type: 'ExchangeRateInput', fields: ExchangeRateInput },
    { name: 'expiresAt', type: 'DateTime', isRequired: true },
    { name: 'minimumOrder', type: 'QuantityInput', fields: QuantityInput },
    { name: 'pack', type: 'QuantityInput', fields: QuantityInput },
    { name: 'payment', type: 'PaymentTime', codes: PaymentTime },
    { name: 'purchaseId', type: 'ID', isRequired: true },
    { name: 'supplierId', type: 'ID', isRequired: true },
    { name: 'tiers', type: 'TierInput', isRequired: true, isList: true, fields: TierInput },
  ] as Fields,
  recordPartyInterest: [
    { name: 'endsFor', type: 'ID' },
    { name: 'reason', type: 'String', isRequired: true },
    { name: 'supplierId', type: 'ID', isRequired: true },
  ] as Fields,
  recordPastUse: [
    { name: 'assetId', type: 'ID', isRequired: true },
    { name: 'corrects', type: 'ID' },
    { name: 'endsAt', type: 'DateTime', isRequired: true },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'firstReading', type: 'Decimal' },
    { name: 'lastReading', type: 'Decimal' },
    { name: 'pieces', type: 'Int' },
    { name: 'startsAt', type: 'DateTime', isRequired: true },
  ] as Fields,
  recordPastUses: [
    { name: 'assetId', type: 'ID', isRequired: true },
    { name: 'uses', type: 'PastUseInput', isRequired: true, isList: true, fields: PastUseInput },
  ] as Fields,
  recordPhoneOrder: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'lines', type: 'BasketLineInput', isRequired: true, isList: true, fields: BasketLineInput },
    { name: 'roundId', type: 'ID', isRequired: true },
    { name: 'skipIfSame', type: 'Boolean' },
    { name: 'version', type: 'Int' },
  ] as Fields,
  recordPhoneOrders: [
    { name: 'actionId', type: 'ID', isRequired: true },
    { name: 'rows', type: 'PhoneOrderRowInput', isRequired: true, isList: true, fields: PhoneOrderRowInput },
    { name: 'version', type: 'Int' },
  ] as Fields,
  recordRelation: [
    { name: 'consortiumId', type: 'ID', isRequired: true },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'outsiders', type: 'Outsiders', codes: Outsiders },
    { name: 'relatedId', type: 'ID' },
  ] as Fields,
  recordReturn: [
    { name: 'bookingId', type: 'ID', isRequired: true },
    { name: 'condition', type: 'AssetCondition', isRequired: true, codes: AssetCondition },
    { name: 'note', type: 'String' },
    { name: 'occurredAt', type: 'DateTime' },
    { name: 'reading', type: 'Decimal' },
  ] as Fields,
  recordRoundEmpties: [
    { name: 'byDeposit', type: 'EmptiesByDepositInput', fields: EmptiesByDepositInput },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'isCorrection', type: 'Boolean' },
    { name: 'isFromEarlierRounds', type: 'Boolean' },
    { name: 'lines', type: 'ArticleQuantityInput', isList: true, fields: ArticleQuantityInput },
    { name: 'roundId', type: 'ID', isRequired: true },
  ] as Fields,
  recordRoundExtra: [
    { name: 'asksMember', type: 'Boolean' },
    { name: 'basedOn', type: 'String' },
    { name: 'corrects', type: 'String' },
    { name: 'deposit', type: 'UnitPriceInput', fields: UnitPriceInput },
    { name: 'depositTaxRate', type: 'Decimal', isShare: true },
    { name: 'enterpriseId', type: 'ID' },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'name', type: 'String' },
    { name: 'quantity', type: 'Decimal' },
    { name: 'received', type: 'Decimal' },
    { name: 'roundId', type: 'ID', isRequired: true },
    { name: 'source', type: 'ExtraSource', isRequired: true, codes: ExtraSource },
    { name: 'taxRate', type: 'Decimal', isShare: true },
    { name: 'unit', type: 'String' },
    { name: 'unitPrice', type: 'UnitPriceInput', fields: UnitPriceInput },
  ] as Fields,
  recordRoundHandOut: [
    { name: 'asksMember', type: 'Boolean' },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'isAdded', type: 'Boolean' },
    { name: 'members', type: 'HandOutInput', isRequired: true, isList: true, fields: HandOutInput },
    { name: 'roundId', type: 'ID', isRequired: true },
  ] as Fields,
  recordRoundInvoice: [
    { name: 'corrects', type: 'ID' },
    { name: 'credits', type: 'ID' },
    { name: 'dueAt', type: 'DateTime' },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'freeLines', type: 'FreeLineInput', isList: true, fields: FreeLineInput },
    { name: 'freight', type: 'MoneyInput', fields: MoneyInput },
    { name: 'invoicedAt', type: 'DateTime' },
    { name: 'isPart', type: 'Boolean' },
    { name: 'lines', type: 'RestatedLineInput', isList: true, defaultValue: '[]', fields: RestatedLineInput },
    { name: 'number', type: 'String', isRequired: true },
    { name: 'otherRoundIds', type: 'ID', isList: true },
    { name: 'returned', type: 'ReturnedArticleInput', isList: true, fields: ReturnedArticleInput },
    { name: 'roundId', type: 'ID', isRequired: true },
    { name: 'supplierId', type: 'ID' },
    { name: 'total', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
  ] as Fields,
  recordRoundReceipt: [
    { name: 'arrivedAt', type: 'DateTime' },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'freeGoods', type: 'ArticleQuantityInput', isList: true, fields: ArticleQuantityInput },
    { name: 'isCorrection', type: 'Boolean' },
    { name: 'lines', type: 'ArticleQuantityInput', isList: true, defaultValue: '[]', fields: ArticleQuantityInput },
    { name: 'occurredAt', type: 'DateTime' },
    { name: 'roundId', type: 'ID', isRequired: true },
  ] as Fields,
  recordSaleCost: [
    { name: 'amount', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
    { name: 'borneBy', type: 'SaleCostBearer', defaultValue: 'ALL', codes: SaleCostBearer },
    { name: 'corrects', type: 'ID' },
    { name: 'costId', type: 'ID' },
    { name: 'dueAt', type: 'DateTime' },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'incurredAt', type: 'DateTime' },
    { name: 'saleId', type: 'ID', isRequired: true },
    { name: 'supplierId', type: 'ID' },
    { name: 'what', type: 'String', isRequired: true },
  ] as Fields,
  recordSaleDeliveries: [
    { name: 'costs', type: 'SheetCostInput', isList: true, fields: SheetCostInput },
    { name: 'deliveries', type: 'SheetDeliveryInput', isRequired: true, isList: true, fields: SheetDeliveryInput },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'isLast', type: 'Boolean' },
    { name: 'reference', type: 'String' },
    { name: 'saleId', type: 'ID', isRequired: true },
    { name: 'weighedAt', type: 'DateTime', isRequired: true },
  ] as Fields,
  recordSaleDelivery: [
    { name: 'corrects', type: 'ID' },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'grade', type: 'String', isRequired: true },
    { name: 'plots', type: 'String', isList: true },
    { name: 'quantity', type: 'QuantityInput', isRequired: true, fields: QuantityInput },
    { name: 'saleId', type: 'ID', isRequired: true },
    { name: 'weighedAt', type: 'DateTime', isRequired: true },
  ] as Fields,
  recordSaleLotResult: [
    { name: 'accepted', type: 'QuantityInput', fields: QuantityInput },
    { name: 'deduction', type: 'MoneyInput', fields: MoneyInput },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'exchange', type: 'ExchangeRateInput', fields: ExchangeRateInput },
    { name: 'lotId', type: 'ID', isRequired: true },
  ] as Fields,
  recordSaleOffer: [
    { name: 'buyerId', type: 'ID', isRequired: true },
    { name: 'corrects', type: 'ID' },
    { name: 'deliveryDueAt', type: 'DateTime', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'exchange', type: 'ExchangeRateInput', fields: ExchangeRateInput },
    { name: 'expiresAt', type: 'DateTime', isRequired: true },
    { name: 'prices', type: 'GradePriceInput', isRequired: true, isList: true, fields: GradePriceInput },
    { name: 'saleId', type: 'ID', isRequired: true },
  ] as Fields,
  recordTraining: [
    { name: 'activity', type: 'String' },
    { name: 'clusterId', type: 'ID', isRequired: true },
    { name: 'enterpriseIds', type: 'ID', isList: true, defaultValue: '[]' },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'guestIds', type: 'ID', isList: true },
    { name: 'heldAt', type: 'DateTime', isRequired: true },
    { name: 'newGuests', type: 'TrainingGuestInput', isList: true, fields: TrainingGuestInput },
    { name: 'place', type: 'String', isRequired: true },
    { name: 'topic', type: 'String', isRequired: true },
    { name: 'trainerId', type: 'ID' },
  ] as Fields,
  recordTwinningResult: [
    { name: 'clusterId', type: 'ID', isRequired: true },
    { name: 'corrects', type: 'ID' },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'happenedAt', type: 'DateTime', isRequired: true },
    { name: 'kind', type: 'TwinningResultKind', isRequired: true, codes: TwinningResultKind },
    { name: 'participants', type: 'Int' },
    { name: 'title', type: 'String', isRequired: true },
    { name: 'twinId', type: 'ID', isRequired: true },
  ] as Fields,
  refuseSplits: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'isRefused', type: 'Boolean', isRequired: true },
    { name: 'payerId', type: 'ID', isRequired: true },
  ] as Fields,
  registerAsset: [
    { name: 'acquisition', type: 'SetUpAcquisitionInput', fields: SetUpAcquisitionInput },
    { name: 'book', type: 'ID' },
    { name: 'clusterId', type: 'ID' },
    { name: 'comparisonEvidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'custodians', type: 'ID', isRequired: true, isList: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'hireRate', type: 'SetUpHireRateInput', fields: SetUpHireRateInput },
    { name: 'kind', type: 'AssetKind', isRequired: true, codes: AssetKind },
    { name: 'meterUnit', type: 'String' },
    { name: 'owner', type: 'OwnerInput', isRequired: true, fields: OwnerInput },
    { name: 'reading', type: 'Decimal' },
    { name: 'rules', type: 'AccessRulesInput', isRequired: true, fields: AccessRulesInput },
    { name: 'shareCapital', type: 'ShareCapitalInput', fields: ShareCapitalInput },
    { name: 'suggestionId', type: 'ID' },
    { name: 'tariff', type: 'SetUpTariffInput', fields: SetUpTariffInput },
    { name: 'timeZone', type: 'String' },
    { name: 'title', type: 'String', isRequired: true },
  ] as Fields,
  registerConsortium: [
    { name: 'consortiumId', type: 'ID', isRequired: true },
    { name: 'enterpriseId', type: 'ID' },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'registrationNumber', type: 'String' },
  ] as Fields,
  registerDemand: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'flexibleMaximum', type: 'QuantityInput', fields: QuantityInput },
    { name: 'maximumUnitPrice', type: 'UnitPriceInput', fields: UnitPriceInput },
    { name: 'purchaseId', type: 'ID', isRequired: true },
    { name: 'quantity', type: 'QuantityInput', isRequired: true, fields: QuantityInput },
    { name: 'termsVersion', type: 'Int', isRequired: true },
  ] as Fields,
  registerEnterprises: [
    { name: 'clusterId', type: 'ID' },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'members', type: 'ListedMemberInput', isRequired: true, isList: true, fields: ListedMemberInput },
    { name: 'sector', type: 'String' },
  ] as Fields,
  registerSupplier: [
    { name: 'book', type: 'ID' },
    { name: 'email', type: 'String' },
    { name: 'institution', type: 'Stakeholder', codes: Stakeholder },
    { name: 'isBuyer', type: 'Boolean' },
    { name: 'name', type: 'String', isRequired: true },
    { name: 'phone', type: 'String' },
  ] as Fields,
  releaseBooking: [
    { name: 'andFollowing', type: 'Boolean' },
    { name: 'askedAt', type: 'DateTime' },
    { name: 'bookingId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'reason', type: 'String' },
  ] as Fields,
  remindDebtor: [
    { name: 'debtorId', type: 'ID', isRequired: true },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
  ] as Fields,
  remindSuppliers: [
    { name: 'purchaseId', type: 'ID', isRequired: true },
    { name: 'supplierIds', type: 'ID', isList: true },
  ] as Fields,
  removeTraining: [
    { name: 'clusterId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
    { name: 'trainingId', type: 'ID', isRequired: true },
  ] as Fields,
  removeTwinningRecord: [
    { name: 'clusterId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
    { name: 'twinningId', type: 'ID', isRequired: true },
  ] as Fields,
  reopenAssociation: [
  ] as Fields,
  reopenYear: [
    { name: 'book', type: 'ID' },
    { name: 'reason', type: 'String', isRequired: true },
    { name: 'yearEndsAt', type: 'DateTime', isRequired: true },
  ] as Fields,
  repeatRounds: [
    { name: 'agreementId', type: 'ID', isRequired: true },
    { name: 'closesAt', type: 'DateTime', isRequired: true },
    { name: 'clusterId', type: 'ID' },
    { name: 'daysOpen', type: 'Int', isRequired: true },
    { name: 'deliveryAt', type: 'DateTime' },
    { name: 'everyWeeks', type: 'Int', isRequired: true },
    { name: 'pickUp', type: 'String' },
  ] as Fields,
  replaceMemberInvoice: [
    { name: 'invoiceId', type: 'ID', isRequired: true },
  ] as Fields,
  reportBreakdown: [
    { name: 'bookingId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'summary', type: 'String', isRequired: true },
  ] as Fields,
  reportCampaignSales: [
    { name: 'amount', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
    { name: 'campaignId', type: 'ID', isRequired: true },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
  ] as Fields,
  reportClusterFigure: [
    { name: 'clusterId', type: 'ID', isRequired: true },
    { name: 'corrects', type: 'ID' },
    { name: 'countedAt', type: 'DateTime', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'method', type: 'String', isRequired: true },
    { name: 'name', type: 'String', isRequired: true },
    { name: 'value', type: 'Decimal', isRequired: true },
  ] as Fields,
  reportDamage: [
    { name: 'assetId', type: 'ID', isRequired: true },
    { name: 'bookingId', type: 'ID' },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'occurredAt', type: 'DateTime' },
    { name: 'summary', type: 'String', isRequired: true },
  ] as Fields,
  reportDowntime: [
    { name: 'assetId', type: 'ID', isRequired: true },
    { name: 'cause', type: 'DowntimeCause', isRequired: true, codes: DowntimeCause },
    { name: 'expectedEndAt', type: 'DateTime', isRequired: true },
    { name: 'note', type: 'String' },
    { name: 'occurredAt', type: 'DateTime' },
  ] as Fields,
  reportFirmFigures: [
    { name: 'clusterId', type: 'ID', isRequired: true },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'exports', type: 'MoneyInput', fields: MoneyInput },
    { name: 'jobs', type: 'Int' },
    { name: 'practices', type: 'FirmPractice', isList: true, defaultValue: '[]', codes: FirmPractice },
    { name: 'sales', type: 'MoneyInput', fields: MoneyInput },
    { name: 'women', type: 'Int' },
    { name: 'year', type: 'Int', isRequired: true },
    { name: 'young', type: 'Int' },
  ] as Fields,
  reportLostPhone: [
    { name: 'personId', type: 'ID', isRequired: true },
  ] as Fields,
  reportPayment: [
    { name: 'amount', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'isCorrection', type: 'Boolean' },
    { name: 'itemId', type: 'ID', isRequired: true },
    { name: 'paidAt', type: 'DateTime', isRequired: true },
    { name: 'reference', type: 'String' },
    { name: 'through', type: 'PaymentMethod', isRequired: true, codes: PaymentMethod },
  ] as Fields,
  reportVotes: [
    { name: 'abstained', type: 'Int', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'itemId', type: 'ID', isRequired: true },
    { name: 'votesAgainst', type: 'Int', isRequired: true },
    { name: 'votesFor', type: 'Int', isRequired: true },
  ] as Fields,
  requestBooking: [
    { name: 'assetId', type: 'ID', isRequired: true },
    { name: 'end', type: 'DateTime', isRequired: true },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'hold', type: 'Boolean' },
    { name: 'insteadOf', type: 'ID' },
    { name: 'orWait', type: 'Boolean' },
    { name: 'pieces', type: 'Int' },
    { name: 'purpose', type: 'String' },
    { name: 'start', type: 'DateTime', isRequired: true },
  ] as Fields,
  requestRecurringBooking: [
    { name: 'assetId', type: 'ID', isRequired: true },
    { name: 'end', type: 'DateTime', isRequired: true },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'every', type: 'CalendarPeriod', isRequired: true, codes: CalendarPeriod },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'interval', type: 'Int' },
    { name: 'lastAt', type: 'DateTime' },
    { name: 'onConflict', type: 'OnConflict', isRequired: true, codes: OnConflict },
    { name: 'pieces', type: 'Int' },
    { name: 'purpose', type: 'String' },
    { name: 'start', type: 'DateTime', isRequired: true },
  ] as Fields,
  restoreRoundDate: [
    { name: 'agreementId', type: 'ID', isRequired: true },
    { name: 'closesAt', type: 'DateTime', isRequired: true },
  ] as Fields,
  resumeProgramKey: [
    { name: 'programKeyId', type: 'ID', isRequired: true },
  ] as Fields,
  retireAsset: [
    { name: 'assetId', type: 'ID', isRequired: true },
    { name: 'buyerId', type: 'ID' },
    { name: 'reason', type: 'String', isRequired: true },
    { name: 'salePrice', type: 'MoneyInput', fields: MoneyInput },
  ] as Fields,
  reverseBatch: [
    { name: 'amount', type: 'MoneyInput', fields: MoneyInput },
    { name: 'batchId', type: 'ID', isRequired: true },
    { name: 'itemId', type: 'ID' },
    { name: 'partyId', type: 'ID' },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  reverseItem: [
    { name: 'datedAt', type: 'DateTime' },
    { name: 'dueAt', type: 'DateTime' },
    { name: 'isReturned', type: 'Boolean' },
    { name: 'itemId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  revokeProgramKey: [
    { name: 'programKeyId', type: 'ID', isRequired: true },
  ] as Fields,
  revokeRole: [
    { name: 'onlyProposed', type: 'Boolean' },
    { name: 'personId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String' },
    { name: 'role', type: 'Role', isRequired: true, codes: Role },
  ] as Fields,
  scheduleMaintenance: [
    { name: 'assetId', type: 'ID', isRequired: true },
    { name: 'end', type: 'DateTime', isRequired: true },
    { name: 'start', type: 'DateTime', isRequired: true },
    { name: 'title', type: 'String', isRequired: true },
  ] as Fields,
  scheduleRun: [
    { name: 'assetId', type: 'ID', isRequired: true },
    { name: 'capacity', type: 'QuantityInput', isRequired: true, fields: QuantityInput },
    { name: 'end', type: 'DateTime', isRequired: true },
    { name: 'estimatedCost', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
    { name: 'joiningEndsAt', type: 'DateTime', isRequired: true },
    { name: 'minimum', type: 'QuantityInput', fields: QuantityInput },
    { name: 'sharing', type: 'RunSharing', isRequired: true, codes: RunSharing },
    { name: 'start', type: 'DateTime', isRequired: true },
    { name: 'title', type: 'String', isRequired: true },
  ] as Fields,
  seatClusterBody: [
    { name: 'body', type: 'ClusterBody', isRequired: true, codes: ClusterBody },
    { name: 'clusterId', type: 'ID', isRequired: true },
    { name: 'seats', type: 'ClusterSeatInput', isList: true, defaultValue: '[]', fields: ClusterSeatInput },
  ] as Fields,
  selectClusters: [
    { name: 'clusterIds', type: 'ID', isList: true, defaultValue: '[]' },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'reason', type: 'String' },
  ] as Fields,
  sendNotice: [
    { name: 'actionId', type: 'ID' },
    { name: 'text', type: 'String', isRequired: true },
  ] as Fields,
  sendSaleLot: [
    { name: 'deliveries', type: 'LotDeliveryInput', isRequired: true, isList: true, fields: LotDeliveryInput },
    { name: 'lotId', type: 'ID' },
    { name: 'reference', type: 'String', isRequired: true },
    { name: 'saleId', type: 'ID', isRequired: true },
  ] as Fields,
  sendTestPush: [
    { name: 'sessionId', type: 'ID', isRequired: true },
  ] as Fields,
  separateEntries: [
    { name: 'duplicateId', type: 'ID', isRequired: true },
  ] as Fields,
  setAccountNumbers: [
    { name: 'book', type: 'ID' },
    { name: 'numbers', type: 'NumberedAccountGroupInput', isRequired: true, isList: true, fields: NumberedAccountGroupInput },
  ] as Fields,
  setBankAccount: [
    { name: 'account', type: 'String', isRequired: true },
    { name: 'book', type: 'ID' },
    { name: 'isHidden', type: 'Boolean' },
    { name: 'name', type: 'String', isRequired: true },
  ] as Fields,
  setBasket: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'lines', type: 'BasketLineInput', isRequired: true, isList: true, fields: BasketLineInput },
    { name: 'roundId', type: 'ID', isRequired: true },
    { name: 'version', type: 'Int' },
  ] as Fields,
  setBaskets: [
    { name: 'baskets', type: 'ListedBasketInput', isRequired: true, isList: true, fields: ListedBasketInput },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'roundId', type: 'ID', isRequired: true },
    { name: 'version', type: 'Int' },
  ] as Fields,
  setBuyerDetails: [
    { name: 'address', type: 'String' },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'legalName', type: 'String' },
    { name: 'taxNumber', type: 'String' },
  ] as Fields,
  setCategory: [
    { name: 'account', type: 'String', isRequired: true },
    { name: 'book', type: 'ID' },
    { name: 'isHidden', type: 'Boolean' },
    { name: 'name', type: 'String' },
  ] as Fields,
  setMaintenancePlan: [
    { name: 'assetId', type: 'ID', isRequired: true },
    { name: 'everyDays', type: 'Int' },
    { name: 'everyUnits', type: 'Decimal' },
    { name: 'lastDoneAt', type: 'DateTime' },
    { name: 'lastReading', type: 'Decimal' },
  ] as Fields,
  setReminder: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'isDismissed', type: 'Boolean', isRequired: true },
    { name: 'subjectId', type: 'ID', isRequired: true },
  ] as Fields,
  setRoundPlaces: [
    { name: 'places', type: 'PlaceEntryInput', isRequired: true, isList: true, fields: PlaceEntryInput },
    { name: 'roundId', type: 'ID', isRequired: true },
  ] as Fields,
  setSaleBuyerDetails: [
    { name: 'address', type: 'String' },
    { name: 'book', type: 'ID' },
    { name: 'legalName', type: 'String' },
    { name: 'supplierId', type: 'ID', isRequired: true },
    { name: 'taxNumber', type: 'String' },
  ] as Fields,
  setSelectionCriteria: [
    { name: 'criteria', type: 'SelectionCriterionInput', isList: true, defaultValue: '[]', fields: SelectionCriterionInput },
  ] as Fields,
  setSellerDetails: [
    { name: 'address', type: 'String' },
    { name: 'book', type: 'ID' },
    { name: 'legalName', type: 'String' },
    { name: 'taxNote', type: 'String' },
    { name: 'taxNumber', type: 'String' },
  ] as Fields,
  setTariff: [
    { name: 'assetId', type: 'ID', isRequired: true },
    { name: 'basis', type: 'TariffBasis', isRequired: true, codes: TariffBasis },
    { name: 'corrects', type: 'ID' },
    { name: 'lateReleaseFee', type: 'MoneyInput', fields: MoneyInput },
    { name: 'member', type: 'UnitPriceInput', isRequired: true, fields: UnitPriceInput },
    { name: 'minimumCharge', type: 'MoneyInput', fields: MoneyInput },
    { name: 'noShowFee', type: 'MoneyInput', fields: MoneyInput },
    { name: 'nonMember', type: 'UnitPriceInput', isRequired: true, fields: UnitPriceInput },
    { name: 'startsAt', type: 'DateTime' },
    { name: 'taxRate', type: 'Decimal', isShare: true },
  ] as Fields,
  setUpQualityMark: [
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'requirements', type: 'String', isRequired: true },
    { name: 'title', type: 'String', isRequired: true },
    { name: 'years', type: 'Int', isRequired: true },
  ] as Fields,
  settleDuty: [
    { name: 'clusterId', type: 'ID', isRequired: true },
    { name: 'dutyId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'outcome', type: 'DutyOutcome', isRequired: true, codes: DutyOutcome },
  ] as Fields,
  shareSaleProceeds: [
    { name: 'partPayments', type: 'LotPartPaymentInput', isList: true, fields: LotPartPaymentInput },
    { name: 'saleId', type: 'ID', isRequired: true },
  ] as Fields,
  showPaymentRecord: [
    { name: 'consortiumId', type: 'ID' },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
  ] as Fields,
  signOutEverywhere: [
    { name: 'personId', type: 'ID', isRequired: true },
  ] as Fields,
  signStatutes: [
    { name: 'consortiumId', type: 'ID', isRequired: true },
    { name: 'corrects', type: 'Boolean' },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'sellerId', type: 'ID' },
    { name: 'shares', type: 'Int', isRequired: true },
    { name: 'statutesVersion', type: 'Int', isRequired: true },
  ] as Fields,
  skipRoundDate: [
    { name: 'agreementId', type: 'ID', isRequired: true },
    { name: 'closesAt', type: 'DateTime', isRequired: true },
  ] as Fields,
  skipRoundOrder: [
    { name: 'occurredAt', type: 'DateTime' },
    { name: 'roundId', type: 'ID', isRequired: true },
  ] as Fields,
  splitExpense: [
    { name: 'allowsDuplicate', type: 'Boolean' },
    { name: 'corrects', type: 'ID' },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'happenedAt', type: 'DateTime' },
    { name: 'paid', type: 'MoneyInput', isRequired: true, fields: MoneyInput },
    { name: 'partyName', type: 'String' },
    { name: 'payTo', type: 'String' },
    { name: 'refund', type: 'MoneyInput', fields: MoneyInput },
    { name: 'rows', type: 'SplitRowInput', isRequired: true, isList: true, fields: SplitRowInput },
    { name: 'shopPrice', type: 'MoneyInput', fields: MoneyInput },
    { name: 'showsReceipt', type: 'Boolean' },
    { name: 'tax', type: 'MoneyInput', fields: MoneyInput },
    { name: 'title', type: 'String', isRequired: true },
  ] as Fields,
  stateConflictOfInterest: [
    { name: 'purchaseId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  stateReadiness: [
    { name: 'activity', type: 'String', isRequired: true },
    { name: 'clusterId', type: 'ID', isRequired: true },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
  ] as Fields,
  stateSupplierInterest: [
    { name: 'agreementId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  stopRepeatingRounds: [
    { name: 'agreementId', type: 'ID', isRequired: true },
  ] as Fields,
  subscribeToPush: [
    { name: 'auth', type: 'String', isRequired: true },
    { name: 'endpoint', type: 'String', isRequired: true },
    { name: 'p256dh', type: 'String', isRequired: true },
  ] as Fields,
  suggestJointAction: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'kind', type: 'SuggestionKind', isRequired: true, codes: SuggestionKind },
    { name: 'quantity', type: 'QuantityInput', fields: QuantityInput },
    { name: 'text', type: 'String', isRequired: true },
  ] as Fields,
  takeNewerPrices: [
    { name: 'roundId', type: 'ID', isRequired: true },
    { name: 'version', type: 'Int', isRequired: true },
  ] as Fields,
  transferShare: [
    { name: 'assetId', type: 'ID', isRequired: true },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'shares', type: 'Int', isRequired: true },
    { name: 'to', type: 'ID', isRequired: true },
  ] as Fields,
  twinCluster: [
    { name: 'clusterId', type: 'ID', isRequired: true },
    { name: 'name', type: 'String', isRequired: true },
    { name: 'territory', type: 'String', isRequired: true },
    { name: 'twinId', type: 'ID' },
  ] as Fields,
  unsubscribeFromPush: [
  ] as Fields,
  upholdUse: [
    { name: 'bookingId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  voidAssetCost: [
    { name: 'costId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  voidCampaignCost: [
    { name: 'costId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  voidClusterFigure: [
    { name: 'figureId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  voidClusterMinutes: [
    { name: 'clusterId', type: 'ID', isRequired: true },
    { name: 'minutesId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  voidInvoice: [
    { name: 'invoiceId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  voidRoundInvoice: [
    { name: 'invoiceId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  withdrawAgendaItem: [
    { name: 'itemId', type: 'ID', isRequired: true },
  ] as Fields,
  withdrawAward: [
    { name: 'purchaseId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  withdrawDamageReport: [
    { name: 'damageId', type: 'ID', isRequired: true },
  ] as Fields,
  withdrawDispute: [
    { name: 'disputeId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
  ] as Fields,
  withdrawFirmReport: [
    { name: 'clusterId', type: 'ID', isRequired: true },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'year', type: 'Int', isRequired: true },
  ] as Fields,
  withdrawFromPurchase: [
    { name: 'declines', type: 'DeclineReason', codes: DeclineReason },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
    { name: 'purchaseId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  withdrawGrant: [
    { name: 'grantId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  withdrawGuaranteeClaim: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'guaranteeId', type: 'ID', isRequired: true },
  ] as Fields,
  withdrawInspection: [
    { name: 'deliveryId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  withdrawInvitation: [
    { name: 'purchaseId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  withdrawLeavingConsent: [
  ] as Fields,
  withdrawMaintenanceRecord: [
    { name: 'maintenanceId', type: 'ID', isRequired: true },
  ] as Fields,
  withdrawMarkLicence: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', isRequired: true, fields: EvidenceInput },
    { name: 'markId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  withdrawNotice: [
    { name: 'noticeId', type: 'ID', isRequired: true },
  ] as Fields,
  withdrawOfficerDecision: [
    { name: 'decisionId', type: 'ID', isRequired: true },
  ] as Fields,
  withdrawPaymentNotice: [
    { name: 'itemId', type: 'ID', isRequired: true },
  ] as Fields,
  withdrawPledge: [
    { name: 'actionId', type: 'ID', isRequired: true },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
  ] as Fields,
  withdrawReadiness: [
    { name: 'activity', type: 'String', isRequired: true },
    { name: 'clusterId', type: 'ID', isRequired: true },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'evidence', type: 'EvidenceInput', fields: EvidenceInput },
  ] as Fields,
  withdrawRecordedAction: [
    { name: 'reason', type: 'String', isRequired: true },
    { name: 'recordId', type: 'ID', isRequired: true },
  ] as Fields,
  withdrawRoundTaking: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'roundId', type: 'ID', isRequired: true },
  ] as Fields,
  withdrawShare: [
    { name: 'assetId', type: 'ID', isRequired: true },
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'shares', type: 'Int', isRequired: true },
  ] as Fields,
  withdrawSplit: [
    { name: 'enterpriseId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
    { name: 'recordId', type: 'ID', isRequired: true },
  ] as Fields,
  withdrawUse: [
    { name: 'bookingId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
  ] as Fields,
  writeOff: [
    { name: 'amount', type: 'MoneyInput', fields: MoneyInput },
    { name: 'beforeDue', type: 'Boolean' },
    { name: 'datedAt', type: 'DateTime' },
    { name: 'itemId', type: 'ID', isRequired: true },
    { name: 'reason', type: 'String', isRequired: true },
    { name: 'replaces', type: 'ID' },
  ] as Fields,
};
