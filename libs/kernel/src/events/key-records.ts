// Personal fields in the log are encrypted, with one key for each person or enterprise. Several servers on one log must
// share these keys. These are the types of the records through which they do so.

/** A key, wrapped (encrypted) by the master key. It is a type alias because an interface would be no JsonObject. */
export type KeyRecord = {
  readonly association: string;
  /** The person or enterprise whose data the key seals. */
  readonly subject: string;
  /** The id by which sealed fields in the log name the key. */
  readonly id: string;
  /** In base64; null once the key was destroyed. */
  readonly wrapped: string | null;
  /** Identifies the master key that encrypts this key. */
  readonly by: string;
};

export interface KeyPage {
  readonly records: readonly KeyRecord[];
  /** The number at which the next page begins. Records are numbered in the order in which they were added. */
  readonly next: number;
}

/** The place beside the log in which all servers keep their keys. Copies and exports of the log do not contain it. */
export interface KeyRecords {
  /** A page of records from this number on, without those that were deleted; empty at the end. */
  read(from: number): Promise<KeyPage>;
  /** Adds records, the first with the number `next`. Returns false if another server has added one with this number. */
  append(next: number, records: readonly KeyRecord[]): Promise<boolean>;
}
