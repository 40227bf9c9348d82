import { randomUUID } from 'node:crypto';
import { Body, Controller, Inject, Post, UseFilters, UseGuards } from '@nestjs/common';
import { EraseAssociation } from '@jointly/domain';
import { commandLinePath, type CommandLineAnswers, type Installation } from '@jointly/installation';
import { idPattern, systemActor, type AssociationId } from '@jointly/kernel';
import { Fault } from '../../core/http/fault';
import { FaultFilter } from '../../core/http/fault.filter';
import { INSTALLATION } from '../../core/installation/tokens';
import { ServerKeysGuard } from '../setup/server-keys.guard';

const refuse = (message: string): Fault => new Fault('BAD_REQUEST', message, 409);

/** What `jointly association erase` asks the running server. */
@Controller(commandLinePath)
@UseGuards(ServerKeysGuard)
@UseFilters(FaultFilter)
export class ErasureController {
  constructor(@Inject(INSTALLATION) private readonly installation: Installation) {}

  /** Without `confirm`, the rules are checked and nothing changes. With it, the answer comes when all is destroyed. */
  @Post('erase')
  async erase(@Body('id') id: unknown, @Body('confirm') confirm: unknown): Promise<CommandLineAnswers['erase']> {
    if (typeof id !== 'string' || !idPattern.test(id)) throw refuse('This is not the id of an association.');
    const association = id as AssociationId;
    const { executor, eraser, models } = this.installation;
    const { name = id } = (await models.lastGoodOf(association).directory.association()) ?? {};
    const isConfirmed = confirm === true;
    const request = { type: EraseAssociation.type, association, actor: systemActor, idempotencyKey: randomUUID() };
    const { refusal } = await (isConfirmed ? executor : executor.rehearsal()).execute({ ...request, data: {} });
    if (refusal) throw refuse(refusal.message);
    // The erasure process does the same, on every server and after a kill.
    if (isConfirmed)
      await eraser.erase(association).catch(({ message }: Error) => {
        throw refuse(`The erasure is not finished. Repeat the command. ${message}`);
      });
    const { evidence, bids } = await eraser.listFiles(association);
    const papers = evidence.filter((file) => !file.includes('/holders/'));
    return { name, papers: papers.length, bids: bids.length };
  }
}
