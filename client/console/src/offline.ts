// Starts verify.html, which talks to nobody.
import './frame/style.css';
import { createApp } from 'vue';
import OfflineApp from './OfflineApp.vue';

createApp(OfflineApp).mount('#app');
