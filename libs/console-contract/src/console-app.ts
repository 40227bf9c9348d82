// What the API can use of the console.
import type { NameIn } from '@jointly/languages';
import type { Letter } from '@jointly/messages';
import type { Refusal } from './refusal';
import type { Server } from './server';

/** The licence for a quality mark at some time. */
export interface Licence {
  readonly mark: string;
  readonly givenBy: string;
  readonly requirements: string;
  readonly holder: string | null;
  /** Whether its holder could use the mark at this time. */
  readonly standing: NameIn<'qualityMark.standings'>;
  readonly products: readonly string[];
  readonly decidedAt: string;
  readonly endsAt: string;
  readonly at: string;
  readonly timeZone: string;
}

/** Why no licence can be shown. */
export interface NoLicence extends Refusal {
  readonly status: number;
}

/** What a message or a notification tells a person. */
export interface MessageContent {
  readonly association: string;
  readonly language: string;
  /**
   * Whether the message may name amounts and quantities. It may not if somebody else has the same telephone number or
   * e-mail address.
   */
  readonly withAmounts: boolean;
  readonly isAboutLostPhone: boolean;
  readonly isAboutClosing?: boolean;
  /** The message tells the person that these sign-in links were printed on the server's command line. */
  readonly printedLinkIds: readonly string[];
  /** The message tells the person that these devices were added, by themselves or by another officer. */
  readonly addedDeviceIds?: readonly string[];
  readonly news: readonly News[];
  /** The tasks that the message names. */
  readonly tasks: readonly {
    readonly subjectId: string;
    readonly command: string | null;
    readonly enterpriseId: string | undefined;
    /** Whether a member is asked because no officer can do it. */
    readonly standsIn: boolean;
    /** Whether an earlier message named it. */
    readonly isRepeated?: boolean;
  }[];
}

/** A mail or a text message about tasks, with its links. */
export interface MessageInput extends MessageContent {
  /** The address at which people reach the server. */
  readonly origin: string;
  /** The end of the person's id. The link has it, so that a code can be sent to them if they have to sign in. */
  readonly to: string;
  /** The address of the page that stops messages. */
  readonly stop: string;
  /** The one link of a text message. */
  readonly shortLink: string;
}

export interface NotificationInput extends MessageContent {
  readonly notices: readonly Pick<NoticeInput, 'words' | 'actionId'>[];
  readonly suggestionIds: readonly string[];
  readonly joinRequestCount: number;
}

/** What the service worker shows. `path` is the page that a tap opens. */
export type Notification = Readonly<Record<'title' | 'body' | 'path' | 'language', string>>;

type Offer = { readonly name: string; readonly price: Readonly<Record<'amount' | 'currency', string>> };
type Quantity = Readonly<Record<'value' | 'unit', string>>;

/** Something that has happened to a member, and that no message has told the person yet. */
export interface News {
  readonly subjectId: string;
  readonly enterpriseId: string;
  /** The title of the joint action or the meeting. */
  readonly title: string;
  /** What happened. Its texts are `message.news.<became>.subject` and `.text`. */
  readonly became:
    | ('GOES_AHEAD' | 'FAILED' | 'CANCELLED' | 'LEFT_OUT' | 'PASSED' | 'REJECTED' | 'COUNTED')
    | ('SALE_MOVED' | 'MEETING_MOVED' | 'QUESTION_EDITED' | 'REGISTRATION_MOVED' | 'NOTICE_DISMISSED')
    | ('ORDER_ADDED' | 'ORDER_REMOVED' | 'ORDER_CORRECTED' | 'ORDER_OF_LEFTOVERS')
    | ('PLACE_NEEDED' | 'PLACE_CHANGED' | 'PLACE_REMOVED')
    | ('AGENDA_CHANGED' | 'PROXY_ENDED' | 'PRICES_CHANGED')
    | ('SALE_TERMS_CORRECTED' | 'SALE_WEIGHED' | 'DELIVERY_CORRECTED' | 'DELIVERY_REMOVED')
    | ('STATUTES_EDITED' | 'SIGN_AGAIN' | 'SHARES_CORRECTED')
    | ('CONTRACTED' | 'CREDITED' | 'PAID_OUT' | 'MARK_VALID' | 'MARK_SUSPENDED' | 'MARK_REVOKED' | 'MARK_WITHDRAWN')
    | ('PHONE_ORDER' | 'COLLECTION_CHANGED' | 'DEADLINE_MOVED' | 'BOOKING_LOST' | 'BOOKING_MISSED' | 'USE_ENTERED')
    | ('BOOKING_CONFIRMED' | 'BOOKING_MOVED' | 'BOOKING_RELEASED')
    | ('PHONE_ANSWER' | 'PHONE_ORDER_CONFIRMED' | 'PHONE_ORDER_REJECTED' | 'PHONE_ORDER_LAPSED')
    | ('FAIR_CORRECTED' | 'FUNDING_MOVED' | 'TARGET_CORRECTED' | 'RUN_MOVED' | 'QUALITY_EDITED' | 'SALES_RULE_EDITED')
    | ('RECORD_ENTERED' | 'RECORDS_ENTERED' | 'RECORD_CORRECTED' | 'RECORD_UPHELD' | 'RECORD_REMOVED')
    | ('SPLIT_ENTERED' | 'SPLIT_CORRECTED' | 'SPLIT_REJECTED' | 'SPLIT_OBJECTED')
    | ('REPAYMENT_ASKED' | 'REPAYMENT_UNDONE')
    | ('ARRIVED' | 'CUT' | 'TOOK' | 'PAYMENT_RECEIVED' | 'INVOICE' | 'CREDIT_NOTE' | 'CREDIT_WRITTEN_OFF');
  /** When goods arrived, a payment was made, or a booking or fair was to begin. */
  readonly at?: string;
  /** Where and when members collect their goods, or where a fair is. */
  readonly place?: string | null;
  /** The goods that were cut, weighed or handed out, beside what was ordered. */
  readonly cuts?: readonly { readonly name: string; readonly ordered: Quantity; readonly gets: Quantity }[];
  /** The lines of a basket that newer prices have changed. */
  readonly repriced?: readonly {
    readonly outcome: 'CHEAPER' | 'RESTORED' | 'DEARER' | 'REPLACED' | 'RESIZED' | 'WITHDRAWN';
    readonly before: Offer;
    readonly after: Offer;
  }[];
  /** The member's own parts in recorded actions. `count` also includes those that are not listed. */
  readonly recordedParts?: readonly {
    readonly title: string;
    readonly kind: string;
    readonly at: string;
    readonly quantity?: Quantity;
    readonly amount: Readonly<Record<'amount' | 'currency', string>>;
  }[];
  readonly count?: number;
  /** The members that paid for this one, remind it, or object to its split. */
  readonly names?: readonly string[];
  /** The lines of an order by phone. */
  readonly goods?: readonly {
    readonly name: string;
    readonly quantity: Quantity;
    readonly price?: Readonly<Record<'amount' | 'currency', string>> | null;
    readonly isBeforeTax?: boolean;
  }[];
  readonly amount?: Readonly<Record<'amount' | 'currency', string>>;
  /** What an edited text says now, why a notice of payment was dismissed, or why a member objects. */
  readonly wording?: string | null | undefined;
  /** The number of an invoice. */
  readonly number?: string;
  /** When an unpaid invoice or a delivery is due, or when a licence ends. */
  readonly dueAt?: string;
}

/** Asks the API with the rights of one person. */
export type Asker = Pick<Server, 'now' | 'ask'>;

export type CodeParts = Readonly<Record<'person' | 'association' | 'code' | 'link', string>>;
export type BidReminderParts = Readonly<Record<'association' | 'title' | 'closesAt' | 'timeZone', string>> & {
  /** Set if the supplier has to bid again after a restore. */
  readonly restoredAt?: string;
  /** Set if the message tells of a moved deadline. */
  readonly movedAt?: string;
};

/** An officer's notice to one person. */
export interface NoticeInput extends Pick<MessageInput, 'language' | 'to' | 'stop'> {
  /** `title` is that of the joint action, or empty. `short` is the whole text message. */
  readonly words: Readonly<Record<'association' | 'title' | 'author' | 'text' | 'short', string>>;
  /** The address of the association's home page. */
  readonly home: string;
  readonly actionId: string | undefined;
}

/** The pages and the words of messages. */
export interface ConsoleApp {
  /** The response to a request at one of the `routes`. */
  respond(request: Request, server: Server): Promise<Response>;
  /** The page for a request that the server refused for now, before `respond` could answer it. */
  busyPage(request: Request, fault: Error): Response;
  /** The page for a form whose files are larger than the server reads. */
  tooLargePage(request: Request): Response;
  /**
   * The page for a form that came from another address than the server's. `publicUrl` is that setting, if it is set.
   */
  wrongAddressPage(request: Request, publicUrl: string | undefined): Promise<Response>;
  /** The public page about a licence for a quality mark, or about why there is none. */
  markPage(request: Request, licence: Licence | NoLicence): Response;
  /** The message about a person's tasks; undefined if there are none. */
  messageOf(server: Asker, to: MessageInput): Promise<Letter | undefined>;
  /** The notification about what is new to a person; undefined if nothing is. */
  notificationOf(server: Asker, input: NotificationInput): Promise<Notification | undefined>;
  /** The notification with which a person tries a device. */
  testNotification(language: string, association: Readonly<Record<'id' | 'name', string>>): Notification;
  /** The message with a code to sign in. */
  codeMessage(language: string, parts: CodeParts): Letter;
  /** The message with an officer's notice. */
  noticeMessage(input: NoticeInput): Letter;
  /** Reminds a supplier of the deadline for bids. */
  bidReminder(language: string, parts: BidReminderParts): Letter;
}
