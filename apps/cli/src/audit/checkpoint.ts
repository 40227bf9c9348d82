import { checkpointKey, formatNoteKey, shortCheckpoint, signedCheckpoint } from '@jointly/audit';
import { LogRows } from '@jointly/event-store';
import { Failure } from '@jointly/terminal';
import { operatorAccess, type OperatorAccess } from './owner';
import { requireCurrentLog, requireLog } from './source';

interface Options {
  readonly dataDir: string;
}

/** Opens the log, and the keys that only the operator of the installation has, until `print` has ended. */
function withOperatorAccess(dataDir: string, print: (rows: LogRows, access: OperatorAccess) => void): void {
  const rows = new LogRows(requireLog(dataDir));
  const access = operatorAccess(dataDir);
  try {
    print(rows, access);
  } finally {
    access.close();
    rows.close();
  }
}

/**
 * Prints a checkpoint: the number of an association's events and the hash of them all, signed. Whoever keeps it can
 * prove later that none of these events was changed.
 */
export async function printCheckpoint(association: string, { dataDir }: Options): Promise<void> {
  await requireCurrentLog(dataDir);
  withOperatorAccess(dataDir, (rows, access) => {
    const tree = rows.trees().find((candidate) => candidate.association === association);
    if (!tree) throw new Failure(`There are no events of ${association}. Check its id.`);
    process.stdout.write(signedCheckpoint(rows, tree, access).note);
    console.error(`On paper: ${shortCheckpoint(tree)}`);
  });
}

/** Prints the public key that verifies checkpoints. */
export const printKey = ({ dataDir }: Options): void =>
  withOperatorAccess(dataDir, ({ identity }, { signingKey }) =>
    console.log(formatNoteKey(checkpointKey(identity.logId, signingKey))),
  );
