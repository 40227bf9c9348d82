/** Why a file can't be read as a table. The pages have a sentence for each reason in every language. */
export type UnreadableReason =
  /** The file, or its unpacked content, is too large. */
  | 'TOO_LARGE'
  | 'TOO_MANY_ROWS'
  /** Mostly a forgotten cell far below or to the right of the list. */
  | 'TOO_MANY_CELLS'
  /** The file is neither text nor a workbook, for example a picture or a PDF. */
  | 'OTHER_FORMAT'
  /** The workbook can't be opened: it is incomplete or protected by a password. */
  | 'DAMAGED'
  /** The end of the file is missing. */
  | 'INCOMPLETE';

const sentences: Readonly<Record<UnreadableReason, string>> = {
  TOO_LARGE: 'The file is too large. Bring it in parts of at most 20 MB.',
  TOO_MANY_ROWS: 'The list has more than 50,000 rows. Bring it in parts.',
  TOO_MANY_CELLS: 'The file has cells far below or beside the list. Copy only the list into a new file.',
  OTHER_FORMAT: 'This kind of file cannot be read. Save the list as .xlsx or .csv and bring that file.',
  DAMAGED: 'The workbook cannot be opened. Save it again as .xlsx, without a password, and bring that file.',
  INCOMPLETE: 'The file is not complete: its end is missing. Download it again, and bring that file.',
};

export class UnreadableTable extends Error {
  constructor(readonly reason: UnreadableReason) {
    super(sentences[reason]);
  }

  get isTooLong(): boolean {
    return this.reason === 'TOO_LARGE' || this.reason === 'TOO_MANY_ROWS';
  }
}
