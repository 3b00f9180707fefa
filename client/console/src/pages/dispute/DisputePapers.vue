<!-- The evidence and the disputed file. No rule lets a decider download from the seller, so a party hands the file in. -->
<script setup lang="ts">
import { computed } from 'vue';
import { FileDrop, LoadState, NoticeBar, PartyName, t, useLoad } from '../../frame';
import { fingerprint } from '../../frame/fingerprint';
import { isDisputed, type Case } from '../../frame/refunds';
import { DISPUTED, sendFiles, uploads } from '../../shared/disputes/evidence';
import type { CaseBeat } from '../../shared/disputes/story';
import PaperItem from '../../shared/papers/PaperItem.vue';
import PaperReaders from '../../shared/papers/PaperReaders.vue';
import { loadKeeper, loadPapers, type Paper } from '../../shared/papers/papers';
import { myId } from '../../shared/records/records';

const { found, beats } = defineProps<{ found: Case; beats: CaseBeat[] }>();
const { id, buyer, seller, delivered } = found.order;
const keeper = useLoad(loadKeeper);
const papers = useLoad(() => loadPapers(`order/${id}`), { live: true });
const upload = computed(() => uploads.get(id));
const isOpen = computed(() => isDisputed(found) && !upload.value?.isRunning);
const sends = computed(() => isOpen.value && ([buyer, seller].includes(myId()) || upload.value !== undefined));
const isHere = (digest?: string) => papers.data?.some(({ name, kept }) => kept && name === digest);
const hasData = computed(() => isHere(delivered) || papers.data?.some(({ note, kept }) => kept && note === DISPUTED));
// A plea without a file carries the fingerprint of its own reason.
const lacking = computed(() =>
  beats.filter(({ evidence, quote }) => evidence && quote && evidence !== fingerprint(quote) && !isHere(evidence)),
);

function captionOf({ name, note }: Paper): string {
  if (name === delivered)
    return t(
      '有争议的数据文件，与卖方登记交付的一致',
      'The disputed file, exactly as the seller recorded its delivery',
    );
  if (note === DISPUTED)
    return t(
      '提交方称这是有争议的数据。它不是登记交付的那份文件，可能是节选或其他版次',
      'Handed in as the disputed data. It is not the file recorded as delivered, and may be an extract or another edition',
    );
  return beats.some(({ evidence }) => evidence === name)
    ? t('证明材料，与账本记录的指纹一致', 'Evidence, with its fingerprint on the ledger')
    : t('补充材料', 'A further paper');
}
const send = (files: File[]) =>
  sendFiles(
    id,
    files.map((file) => ['', file]),
  );
</script>

<template>
  <section v-if="papers.error || papers.data?.length || (keeper.data && isDisputed(found))" class="card stack">
    <h2>{{ t('证据与数据文件', 'Evidence and data') }}</h2>
    <LoadState :of="papers">
      <div v-for="paper in papers.data" :key="paper.sender + paper.name">
        <p class="ui-label">{{ captionOf(paper) }}</p>
        <PaperItem :paper="paper" />
      </div>
      <template v-if="isOpen">
        <NoticeBar v-for="(beat, place) in lacking" :key="place" kind="warn">
          <PartyName :id="beat.party" />{{
            t('所列的一份证明材料不在这里。', ' named a piece of evidence that is not here.')
          }}
        </NoticeBar>
        <p v-if="!hasData && (!found.deposit || found.deposit.subscription)">
          {{
            t(
              '尚无人提交有争议的数据文件。买方或卖方均可在本页提交。',
              'Nobody has handed in the disputed file. The buyer or the seller can add it on this page.',
            )
          }}
        </p>
      </template>
    </LoadState>
    <p v-if="upload?.isRunning" role="status">{{ t('正在上传，请勿关闭本页…', 'Uploading. Keep this page open…') }}</p>
    <NoticeBar
      v-for="failure in upload?.failures"
      :key="failure"
      kind="bad"
      :title="t('文件未送达，请重新添加', 'A file did not arrive. Add it again')"
      >{{ failure }}</NoticeBar
    >
    <FileDrop v-if="sends" multiple :label="t('添加材料或数据文件', 'Add papers or the data')" @files="send" />
    <PaperReaders :topic="`order/${id}`" />
  </section>
</template>
