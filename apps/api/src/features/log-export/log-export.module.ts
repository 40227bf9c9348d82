import { Module } from '@nestjs/common';
import { collectFields } from '../../core/fields/define-field';
import * as logCheckFields from './log-check.fields';
import { LogExportController } from './log-export.controller';
import { LogExports } from './log-exports.service';

/** Gives auditors the log as a file, and checks the hashes of the stored log. */
@Module({
  controllers: [LogExportController],
  providers: [LogExports, ...collectFields(logCheckFields)],
  exports: [LogExports],
})
export class LogExportModule {}
