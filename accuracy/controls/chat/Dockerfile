# dsc reads only the ENTRYPOINT: the nodes run as local processes, or in virtual time.
ENTRYPOINT ["node", "main.ts"]
