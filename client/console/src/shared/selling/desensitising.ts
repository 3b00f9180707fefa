// A platform asks a provider to confirm that it desensitised a product, and the provider answers.
import type { api, wire } from '@sanquan/client';
import { get, t } from '../../frame';
import { action, evidenceField, primary, withReason, type Action, type Answers, type Field } from '../forms/form';
import type { Plan } from './plan';
import { loadWay, type Step } from './way';

export const providerField = (): Field => ({
  name: 'provider',
  kind: 'party',
  wide: true,
  label: t('脱敏机构', 'Desensitising provider'),
  hint: t('须具备脱敏资质，将在其待办中确认该文件。', 'It must be accredited, and confirms the file in its inbox.'),
});

export const toolFields = (): Field[] => [
  { name: 'tool', label: t('脱敏工具', 'Tool') },
  { name: 'tool_version', label: t('工具版本', 'Version of the tool') },
];

export const contractField = (): Field => ({
  ...evidenceField(t('请选择与脱敏机构签订的合同。', 'Choose your contract with the provider.')),
  label: t('脱敏合同', 'Contract'),
});

const contractOperation = ({ operation }: Step, evidence: string): wire.Operation => ({
  make_statement: { ...(operation as wire.Operation).make_statement, evidence },
});

/** The answer `content` is the desensitised file. The contract goes with the request if the answers have it. */
export async function loadProviderRequest(code: string, answers: Answers): Promise<wire.Operation[]> {
  const { provider, tool, tool_version, content: output, evidence } = answers;
  const { steps } = await loadWay(code, undefined, provider);
  const find = (name: string) => steps.find((one) => one.step === name && one.state !== 'done' && one.operation);
  const request = find('ask-provider')?.operation as wire.Operation | undefined;
  const work = request?.submit_draft?.operations?.[0].process_asset?.steps?.[0];
  if (!request || !work)
    throw new Error(
      t('目前无法请该机构确认，请核对其脱敏资质。', 'This provider cannot be asked now. Check that it is accredited.'),
    );
  Object.assign(work, { tool, tool_version, output });
  const contract = find('contract');
  return [request, ...(contract?.state === 'ready' && evidence ? [contractOperation(contract, evidence)] : [])];
}

export const askProvider = (code: string, plan?: Plan) =>
  primary(t('请脱敏机构确认', 'Ask the provider'), () => {
    const earlier: Answers = { ...plan?.desensitising };
    let request: wire.Operation[] = [];
    return {
      fields: [
        { name: 'content', kind: 'file', label: t('脱敏后的文件', 'The desensitised file') },
        ...[providerField(), ...toolFields()].map((field) => ({ ...field, initial: earlier[field.name] })),
      ],
      prepare: async (answers) => void (request = await loadProviderRequest(code, answers)),
      operations: () => request,
    };
  });

export const recordContract = (step: Step) =>
  primary(t('登记脱敏合同', 'Record the contract'), () => ({
    fields: [contractField()],
    operations: ({ evidence }) => [contractOperation(step, evidence)],
  }));

async function loadProvidersCase(asset: string) {
  const found = (await get<api.CasePage>('/v1/steps', { asset })).cases.at(0);
  if (found?.desensitising) return { steps: found.steps, ...found.desensitising };
  throw new Error(t('该产品已不再等待贵方确认。', 'This product no longer waits for your confirmation.'));
}

export const answerDesensitising = (asset: string): Action[] => [
  primary(t('确认脱敏', 'Confirm the desensitising'), async () => {
    const { steps, terms } = await loadProvidersCase(asset);
    const work = (terms as wire.SubmitDraft).operations?.[0].process_asset?.steps?.at(-1);
    const own = steps.filter(({ step, state }) => ['assign-staff', 'desensitise'].includes(step) && state !== 'done');
    const file: Field = {
      name: 'content',
      kind: 'file',
      optional: true,
      label: t('贵方交付的文件', 'The file that you produced'),
      hint: t(
        '用于核对平台公司出售的是否为同一文件，不会上传。',
        'It is compared with the file that the platform sells, and is not uploaded.',
      ),
      check: (content) =>
        content !== work?.output && t('平台公司登记的不是这份文件。', 'The platform has named another file.'),
    };
    return {
      record: { tool: work?.tool, tool_version: work?.tool_version },
      fields: [file],
      operations: () => own.map(({ operation }) => operation as wire.Operation),
    };
  }),
  action(t('拒绝', 'Decline'), async () => {
    const { draft } = await loadProvidersCase(asset);
    return withReason((reason) => ({ cancel_draft: { draft, reason } }));
  }),
];
