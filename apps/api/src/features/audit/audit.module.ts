import { Module } from '@nestjs/common';
import { collectFields } from '../../core/fields/define-field';
import * as accessFields from './access.fields';
import * as auditFields from './audit.fields';
import * as logFields from './log.fields';
import * as ownHistoryFields from './own-history.fields';
import * as periodFields from './period.fields';
import * as permitsFields from './permits.fields';
import * as replayFields from './replay.fields';
import * as statementFields from './statement.fields';
import * as traceFields from './trace.fields';

/** Histories, replays and traces of savings, permits for auditors, and proofs. */
@Module({
  providers: collectFields(
    accessFields,
    auditFields,
    logFields,
    ownHistoryFields,
    periodFields,
    permitsFields,
    replayFields,
    statementFields,
    traceFields,
  ),
})
export class AuditModule {}
