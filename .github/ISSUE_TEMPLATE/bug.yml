name: Something doesn't work
description: A command fails, or the book says something that isn't true.
body:
  - type: textarea
    id: problem
    attributes:
      label: What did you do, and what did you expect?
    validations:
      required: true
  - type: textarea
    id: output
    attributes:
      label: The command, and what it prints with --verbose
      description: Leave out links to your own book, because they contain a secret.
      render: text
  - type: textarea
    id: debug
    attributes:
      label: If it hangs, is slow, or can't start your nodes, its debug log
      description: >-
        Run it again like this, and paste debug.txt: `NODE_DEBUG="dsc*" npx dsc start 2> debug.txt`.
        In PowerShell: `$env:NODE_DEBUG = "dsc*"; npx dsc start 2> debug.txt; $env:NODE_DEBUG = $null`.
      render: text
  - type: textarea
    id: doctor
    attributes:
      label: The output of npx dsc doctor
      description: Run it in your course folder. If you can't, name your system, and your Node.js or your browser.
      render: text
    validations:
      required: true
