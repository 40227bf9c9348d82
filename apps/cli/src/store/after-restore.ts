/** Every command that restores a log prints this. */
export const checklistAdvice =
  'A restore brings back revoked roles, closed associations and erased data. Before people use the server again, go through “After a restore” in docs/operations/backup.md.';
