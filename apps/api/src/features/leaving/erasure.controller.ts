import { createPublicKey, randomUUID } from 'node:crypto';
import { Body, Controller, Inject, Post, UseFilters, UseGuards } from '@nestjs/common';
import { findFounding, requireErasureRecord, signErasureRecord, UnusableErasureRecord } from '@jointly/audit';
import {
  associationStream,
  EraseAssociation,
  findClosing,
  RepeatErasure,
  type AssociationState,
} from '@jointly/domain';
import { commandLinePath, type CommandLineAnswers, type Installation } from '@jointly/installation';
import { idPattern, ifSet, systemActor, type AssociationId } from '@jointly/kernel';
import { Fault } from '../../core/http/fault';
import { FaultFilter } from '../../core/http/fault.filter';
import { INSTALLATION } from '../../core/installation/tokens';
import { ServerKeysGuard } from '../setup/server-keys.guard';

const refuse = (message: string): Fault => new Fault('BAD_REQUEST', message, 409);

const adviceAfterRestore = 'If it was erased before the log was restored, give the record of that with --record.';

/** What `jointly association erase` asks the running server. */
@Controller(commandLinePath)
@UseGuards(ServerKeysGuard)
@UseFilters(FaultFilter)
export class ErasureController {
  constructor(@Inject(INSTALLATION) private readonly installation: Installation) {}

  /**
   * Without `confirm`, the rules are checked and nothing changes. With it, the answer comes when all is destroyed.
   * @param recordText a text with the record of an earlier erasure, which replaces the conditions
   */
  @Post('erase')
  async erase(
    @Body('id') id: unknown,
    @Body('confirm') confirm: unknown,
    @Body('record') recordText: unknown,
  ): Promise<CommandLineAnswers['erase']> {
    if (typeof id !== 'string' || !idPattern.test(id)) throw refuse('This is not the id of an association.');
    const association = id as AssociationId;
    const { eraser, models } = this.installation;
    const { name = id } = (await models.lastGoodOf(association).directory.association()) ?? {};
    const isConfirmed = confirm === true;
    await this.decide(association, recordText, isConfirmed);
    // The erasure process does the same, on every server and after a kill.
    if (isConfirmed)
      await eraser.erase(association).catch(({ message }: Error) => {
        throw refuse(`The erasure is not finished. Repeat the command. ${message}`);
      });
    const { evidence, bids } = await eraser.listFiles(association);
    const papers = evidence.filter((file) => !file.includes('/holders/'));
    return { name, papers: papers.length, bids: bids.length, ...ifSet({ record: await this.signRecord(association) }) };
  }

  private async decide(association: AssociationId, recordText: unknown, isConfirmed: boolean): Promise<void> {
    const { executor, identity } = this.installation;
    const hasRecord = typeof recordText === 'string';
    const command = hasRecord
      ? { type: RepeatErasure.type, data: this.verifyRecord(association, recordText) }
      : { type: EraseAssociation.type, data: {} };
    const request = { ...command, association, actor: systemActor, idempotencyKey: randomUUID() };
    const { refusal } = await (isConfirmed ? executor : executor.rehearsal()).execute(request);
    if (!refusal) return;
    const mayBeRevived = refusal.code === 'NOT_READY_TO_LEAVE' && identity.restoreEpoch > 0;
    throw refuse(mayBeRevived ? `${refusal.message} ${adviceAfterRestore}` : refusal.message);
  }

  /** Returns what the log keeps of the record. */
  private verifyRecord(association: AssociationId, text: string) {
    const { log, signingKey } = this.installation.models;
    const founded = findFounding(log, association);
    if (!founded)
      throw refuse(`This server has no association ${association}. Check the id. If it has just started, try again.`);
    try {
      const { erasedAt, signature } = requireErasureRecord(text, founded, createPublicKey(signingKey));
      return { erasedAt, signature };
    } catch (error) {
      throw error instanceof UnusableErasureRecord ? refuse(error.message) : error;
    }
  }

  /** Undefined unless the association is erased. */
  private async signRecord(association: AssociationId): Promise<string | undefined> {
    const { executor, models } = this.installation;
    const { state } = await executor.load<AssociationState>(associationStream(association));
    const erasedAt = findClosing(state)?.erasedAt;
    const founded = findFounding(models.log, association);
    return erasedAt && founded && signErasureRecord({ ...founded, erasedAt }, models.signingKey);
  }
}
