name: A check is wrong
description: Correct code fails, or wrong code passes.
body:
  - type: textarea
    id: code
    attributes:
      label: Your code, and why the verdict is wrong
      description: If it's graded work, ask your instructor before you post it.
    validations:
      required: true
  - type: textarea
    id: report
    attributes:
      label: The output of npx dsc verify --verbose
      description: Include the seed. Leave out links to your own book, because they contain a secret.
      render: text
    validations:
      required: true
  - type: textarea
    id: doctor
    attributes:
      label: The output of npx dsc doctor
      description: Run it in your course folder. If you wrote your code in the book's page, name your browser.
      render: text
    validations:
      required: true
