// The keys of sealed fields as all servers on one log share them.

/** A key, wrapped by the master key. It is a type alias because TypeScript accepts no interface as a JsonObject. */
export type KeyRecord = {
  readonly association: string;
  /** The person or enterprise whose data the key seals. */
  readonly subject: string;
  /** The id by which sealed fields in the log name the key. */
  readonly id: string;
  /** In base64; null once the key was destroyed. */
  readonly wrapped: string | null;
  /** Names the master key that wraps it. */
  readonly by: string;
};

export interface KeyPage {
  readonly records: readonly KeyRecord[];
  /** The number of the record after them. */
  readonly next: number;
}

/** The place beside the log in which all servers keep their keys. Copies and exports of the log do not contain it. */
export interface KeyRecords {
  /** A page of records from this number on, without those that were deleted; empty at the end. */
  read(from: number): Promise<KeyPage>;
  /** Adds records, the first with the number `next`. Returns false if another server has added one with this number. */
  append(next: number, records: readonly KeyRecord[]): Promise<boolean>;
}
