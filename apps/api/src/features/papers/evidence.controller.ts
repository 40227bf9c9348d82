import { Controller, Get, Param, Post, Req, Res, UseFilters } from '@nestjs/common';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { maxPaperBytes, detectWorkbookEnding } from '@jointly/papers';
import { requestContext } from '../../core/graphql/context';
import { Fault } from '../../core/http/fault';
import { Queries } from '../../core/queries/queries.service';
import { NeedsToken } from '../../core/auth/bearer';
import { FaultFilter } from '../../core/http/fault.filter';
import { evidenceAccess } from './evidence.fields';
import { evidencePath, EvidenceFiles } from './evidence-files.service';

/** Receives papers that support claims, and returns them to people who got their address. */
@Controller()
@UseFilters(FaultFilter)
export class EvidenceController {
  constructor(
    private readonly papers: EvidenceFiles,
    private readonly queries: Queries,
  ) {}

  @Post(evidencePath)
  @NeedsToken(maxPaperBytes)
  async keep(@Req() request: FastifyRequest, @Res() reply: FastifyReply): Promise<void> {
    const context = requestContext(request, reply);
    const { reader: sender } = await this.queries.ask(context, evidenceAccess, {});
    const bytes = Buffer.isBuffer(request.body) ? request.body : Buffer.alloc(0);
    await reply.code(201).send(await this.papers.keep(context.holder, sender, bytes));
  }

  @Get(`${evidencePath}/:address`)
  async read(@Param('address') address: string, @Res() reply: FastifyReply) {
    const paper = await this.papers.read(address);
    // The address was made for one reader, who may have left the association since then.
    if (!paper || !(await this.queries.takesPart(paper.reader)))
      throw new Fault(
        'NOT_FOUND',
        'This document does not exist, or its path has expired. Ask for the path again.',
        404,
      );
    // The reader is noted as a holder of the paper, so that they may cite it. If the note can't be written because the
    // disk is full, the paper is still shown.
    await this.papers.noteHolder(paper.reader, paper.sha256).catch(() => undefined);
    const headers = { 'cache-control': 'private, max-age=3600', 'x-content-type-options': 'nosniff' };
    // A spreadsheet is sent as a download. Other papers are sent with their own type.
    const workbookEnding = detectWorkbookEnding(paper.bytes);
    if (workbookEnding) reply.header('content-disposition', `attachment; filename="list.${workbookEnding}"`);
    await reply
      .headers(headers)
      .type(workbookEnding ? 'application/octet-stream' : paper.type)
      .send(paper.bytes);
  }
}
