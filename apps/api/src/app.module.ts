import { Module, type DynamicModule } from '@nestjs/common';
import { CqrsModule } from '@nestjs/cqrs';
import { AuthModule } from './core/auth/auth.module';
import { CommandsModule } from './core/commands/commands.module';
import { GraphqlModule } from './core/graphql/graphql.module';
import { HttpModule } from './core/http/http.module';
import { InstallationModule, type Environment } from './core/installation/installation.module';
import { QueriesModule } from './core/queries/queries.module';
import { OutlooksModule } from './features/outlooks/outlooks.module';
import { PartiesModule } from './features/parties/parties.module';
import { SignInModule } from './features/sign-in/sign-in.module';
import { JoiningModule } from './features/joining/joining.module';
import { SessionsModule } from './features/sessions/sessions.module';
import { NetworkModule } from './features/network/network.module';
import { LeavingModule } from './features/leaving/leaving.module';
import { ProgrammeModule } from './features/programme/programme.module';
import { JointActionsModule } from './features/joint-actions/joint-actions.module';
import { PhoneOrdersModule } from './features/phone-orders/phone-orders.module';
import { ProposalsModule } from './features/proposals/proposals.module';
import { PushModule } from './features/push/push.module';
import { AccountsModule } from './features/accounts/accounts.module';
import { InvoicesModule } from './features/invoices/invoices.module';
import { DisputeModule } from './features/dispute/dispute.module';
import { SuggestionsModule } from './features/suggestions/suggestions.module';
import { FinancialYearsModule } from './features/financial-years/financial-years.module';
import { ListsModule } from './features/lists/lists.module';
import { SearchModule } from './features/search/search.module';
import { FindingsModule } from './features/findings/findings.module';
import { FundingModule } from './features/funding/funding.module';
import { SharingOutModule } from './features/sharing-out/sharing-out.module';
import { DuesAndOpeningListsModule } from './features/dues-and-opening-lists/dues-and-opening-lists.module';
import { BulkPurchaseModule } from './features/bulk-purchase/bulk-purchase.module';
import { TenderModule } from './features/tender/tender.module';
import { SharedAssetModule } from './features/shared-asset/shared-asset.module';
import { ConsortiumModule } from './features/consortium/consortium.module';
import { JointSaleModule } from './features/joint-sale/joint-sale.module';
import { OrderRoundModule } from './features/order-round/order-round.module';
import { RecordedActionModule } from './features/recorded-action/recorded-action.module';
import { CampaignModule } from './features/campaign/campaign.module';
import { QualityMarkModule } from './features/quality-mark/quality-mark.module';
import { IndicatorsModule } from './features/indicators/indicators.module';
import { AuditModule } from './features/audit/audit.module';
import { PapersModule } from './features/papers/papers.module';
import { ArchiveModule } from './features/archive/archive.module';
import { LogExportModule } from './features/log-export/log-export.module';
import { LenderRecordModule } from './features/lender-record/lender-record.module';
import { MessagesModule } from './features/messages/messages.module';
import { NoticesModule } from './features/notices/notices.module';
import { CalendarFeedModule } from './features/calendar-feed/calendar-feed.module';
import { EventFeedModule } from './features/event-feed/event-feed.module';
import { ProgramKeysModule } from './features/program-keys/program-keys.module';
import { LiveModule } from './features/live/live.module';
import { ConsoleModule } from './features/console/console.module';
import { BackupsModule } from './features/backups/backups.module';
import { DemoClockModule, OperationsModule } from './features/operations/operations.module';

/**
 * The root module of the API. Each feature has a folder under features/ with its module.
 *
 * Features have no hand-written resolver classes. Two functions generate them, and the modules list them as providers:
 * - `mutation()`, in `*.mutations.ts`, makes a mutation from a command of libs/domain, which says who may send it.
 * - `defineField()`, in `*.fields.ts`, declares a query or a field. It answers with what its `Viewer` may see.
 */
@Module({
  imports: [
    // The core, which every feature can use and which imports no feature
    CqrsModule.forRoot(),
    HttpModule,
    AuthModule,
    CommandsModule,
    QueriesModule,

    // Who takes part
    OutlooksModule,
    PartiesModule,
    SignInModule,
    SessionsModule,
    JoiningModule,
    NetworkModule,
    LeavingModule,
    ProgrammeModule,

    // What all kinds of joint action share
    JointActionsModule,
    ProposalsModule,
    PhoneOrdersModule,
    AccountsModule,
    DuesAndOpeningListsModule,
    FinancialYearsModule,
    InvoicesModule,
    DisputeModule,
    SuggestionsModule,
    FundingModule,
    SharingOutModule,

    // The kinds of joint action
    BulkPurchaseModule,
    TenderModule,
    SharedAssetModule,
    ConsortiumModule,
    JointSaleModule,
    CampaignModule,
    RecordedActionModule,
    OrderRoundModule,
    QualityMarkModule,

    // Figures and proofs
    IndicatorsModule,
    LenderRecordModule,
    AuditModule,
    FindingsModule,
    ListsModule,
    SearchModule,
    LogExportModule,
    ArchiveModule,
    PapersModule,

    // How people are reached
    MessagesModule,
    NoticesModule,
    CalendarFeedModule,
    PushModule,
    ConsoleModule,

    // How apps and other systems stay current
    LiveModule,
    EventFeedModule,
    ProgramKeysModule,

    // Running the installation
    OperationsModule,
    BackupsModule,
  ],
})
export class AppModule {
  /**
   * Adds the modules that depend on the settings and on the installation: the opened event log, keys and read models.
   */
  static forRoot(environment: Environment): DynamicModule {
    const { settings, installation } = environment;
    const imports = [InstallationModule.forRoot(environment), GraphqlModule.forRoot(settings)];
    // Only demonstrations and tests have a clock that can be moved.
    if (installation.clock) imports.push(DemoClockModule.forRoot(installation.clock));
    return { module: AppModule, imports };
  }
}
