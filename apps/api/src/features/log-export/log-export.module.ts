import { Module } from '@nestjs/common';
import { collectFields } from '../../core/fields/define-field';
import { downloadController } from '../../core/http/download';
import * as logCheckFields from './log-check.fields';
import { LogExports } from './log-exports.service';

/** Gives auditors the log as a file, and checks the hashes of the stored log. */
@Module({
  controllers: [downloadController('/log-export', LogExports)],
  providers: [LogExports, ...collectFields(logCheckFields)],
  exports: [LogExports],
})
export class LogExportModule {}
