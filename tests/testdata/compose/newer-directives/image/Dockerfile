FROM redis:8.2-alpine
