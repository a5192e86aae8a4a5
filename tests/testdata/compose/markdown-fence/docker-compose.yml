```yaml
services:
  a:
    image: redis:7.0
```
