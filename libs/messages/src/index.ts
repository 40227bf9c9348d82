export { AddressRefused, type Channel, type Letter, type Receipt, type Report } from './channel';
export * from './channels';
export { isHookSecret } from './hook';
export { isMailServer } from './mail';
export { readPostedReport } from './sms/africas-talking';
export { smsProviders, type SmsProvider } from './sms/providers';
export * from './text-message';
