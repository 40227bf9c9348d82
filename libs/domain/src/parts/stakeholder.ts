import { enumSchema } from '@jointly/kernel';

export const stakeholderSchema = enumSchema('Stakeholder', 'A kind of organisation with an interest in a cluster.', {
  ENTERPRISES: 'Enterprises of the cluster and their associations.',
  AUTHORITIES: 'Ministries, municipalities and public agencies.',
  SERVICES: 'Chambers, consultants and other support.',
  FINANCE: 'Banks and funds.',
  EDUCATION: 'Universities and schools.',
  DONORS: 'Those who pay for the programme.',
});
