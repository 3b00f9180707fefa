// An applicant's contact and business licence. The portal holds them for the authority, and the ledger never sees them.
import type { Application } from '@sanquan/client';
import { download, getBytes, may, me, portal, post, request, sizeText, t } from '../../frame';
import { isOffice } from '../../frame/offices';
import type { Credentials } from '../../frame/session';
import type { Purpose } from './application';

export const APPLICATIONS = '/portal/applications';
const ENDINGS: Record<string, string> = { 'application/pdf': 'pdf', 'image/png': 'png', 'image/jpeg': 'jpg' };
const FIRST_BYTES = ['%PDF', '\x89PNG', '\xff\xd8\xff'];

export interface Papers {
  name: string;
  phone: string;
  email: string;
  note: string;
  /** `data` is Base64. */
  licence?: { name: string; data: string };
}

/** An application as the portal holds it. Its id is that of the applicant's key. */
export interface Filed {
  id: string;
  purpose: Purpose;
  application: Application;
  contact?: Partial<Pick<Papers, 'name' | 'phone' | 'email'>>;
  /** For lost keys: the contact that the organisation gave when it joined. */
  known_contact?: Filed['contact'];
  note?: string;
  licence?: { type: string; bytes: number };
  status: 'waiting' | 'closed';
  reason: string;
  restored?: boolean;
  received_ms: string;
  expires_ms: string;
}

export const readsPapers = () =>
  portal.value !== undefined &&
  may('decide') &&
  (isOffice('INFORMATISATION_AUTHORITY') || (isOffice('EXCHANGE') && me.value?.id === portal.value.operator));

export async function readLicence(file: File): Promise<Papers['licence']> {
  const most = Number(portal.value?.licence_bytes_max);
  if (file.size > most)
    throw new Error(t(`文件不能超过 ${sizeText(most)}。`, `The file can have ${sizeText(most)} at most.`));
  const bytes = Array.from(new Uint8Array(await file.arrayBuffer()), (byte) => String.fromCharCode(byte)).join('');
  if (!FIRST_BYTES.some((start) => bytes.startsWith(start)))
    throw new Error(t('请选择 PDF、PNG 或 JPEG 文件。', 'Choose a PDF, PNG or JPEG file.'));
  return { name: [...file.name].slice(-40).join(''), data: btoa(bytes) };
}

export const mistakesInPapers = ({ name, phone, email, licence }: Papers) => ({
  name: !name && t('请填写联系人。', 'Say whom the authority can ask.'),
  phone: !phone && !email && t('请填写电话或邮箱。', 'Give a telephone number or an email address.'),
  email: email !== '' && !/^[^\s@]+@[^\s@]+$/.test(email) && t('邮箱格式不正确。', 'This is not an email address.'),
  licence: !licence && t('请上传营业执照。', 'Add your business licence.'),
});

export async function sendPapers(papers: Papers, application: Application, purpose: Purpose, as: Credentials) {
  const { note, licence, ...contact } = papers;
  await request(
    'POST',
    APPLICATIONS,
    JSON.stringify({ purpose, application, contact, note, licence, keep_contact: purpose === 'join' }),
    as,
  );
}

/** SECURITY: a stranger chose the file's name, so it is saved under one that fits its content. */
export async function saveLicence({ id, application, licence }: Filed): Promise<void> {
  const name = `${application.organisation.id}.licence.${ENDINGS[licence?.type ?? ''] ?? 'bin'}`;
  download(name, await getBytes(`${APPLICATIONS}/${id}/licence`));
}

/** Erases the papers. A reason declines the application. */
export const closeApplication = ({ id }: Filed, reason: string) =>
  post<Filed>(`${APPLICATIONS}/${id}/close`, { reason });
