# design-test
